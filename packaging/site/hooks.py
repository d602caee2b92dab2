"""MkDocs hooks that build the manual from Markdown as it is written for GitHub.

Pages are rendered as CommonMark, because Python-Markdown misreads nested lists and code in lists.
Each linked file or directory of the repository becomes a page, so that the site is self-contained.
A broken link is a warning, which fails the strict build.
"""

import logging
import os
import re
import shutil
from pathlib import Path
from urllib.parse import quote, unquote, urlsplit

import mkdocs.contrib.search
from markdown_it import MarkdownIt
from mkdocs.structure.files import File, Files
from mkdocs.structure.toc import get_toc

ROOT = Path(__file__).resolve().parents[2]
DOCS = ROOT / "docs"
INDEX = DOCS / "README.md"
IMAGES = (".png", ".svg")
MARKDOWN = MarkdownIt("commonmark").enable(["table", "strikethrough"])

log = logging.getLogger("mkdocs.hooks")
documents = {}  # by their name in MkDocs


def name_of(path):
    """The name in MkDocs of a path in the repository."""
    name = path.relative_to(DOCS) if path.is_relative_to(DOCS) else "source" / path.relative_to(ROOT)
    if path.is_dir():
        return str(name / "README.md")
    return str(name) if path.suffix in (".md", *IMAGES) else f"{name}.md"


def url_of(path, anchor="", start="."):
    file = File(name_of(path), "", "", False).dest_uri
    return quote(os.path.relpath(file, start)) + (anchor and f"#{anchor}")


def markdown_of(path):
    if path.is_dir():
        items = (f"- [{Document(each).title if each.suffix == '.md' else each.name}]({quote(each.name)})\n"
                 for each in sorted(path.iterdir()))
        return f"# {path.name.capitalize()}\n\n{''.join(items)}"
    text = path.read_text(encoding="utf-8")
    return text if path.suffix == ".md" else f"# {path.relative_to(ROOT)}\n\n``````\n{text.rstrip()}\n``````\n"


def text_of(inline):
    return "".join(child.content for child in inline.children)


class Link:
    """A link or an image. Its target is None if it leads out of the repository."""

    def __init__(self, token, page):
        self.token = token
        self.attribute = "src" if token.type == "image" else "href"
        self.written = token.attrs[self.attribute]
        url = urlsplit(self.written)
        self.anchor = unquote(url.fragment)
        self.target = None
        if not url.scheme and not url.netloc:
            directory = page if page.is_dir() else page.parent
            path = (directory / unquote(url.path)).resolve() if url.path else page
            self.target = path / "README.md" if (path / "README.md").exists() else path

    def exists(self):
        return self.target is not None and self.target.is_relative_to(ROOT) and self.target.exists()


class Document:
    def __init__(self, path):
        self.path = path
        self.tokens = MARKDOWN.parse(markdown_of(path))
        self.headings = {}  # by anchor
        self.links = []
        for before, token in zip(self.tokens, self.tokens[1:]):
            if before.type == "heading_open":
                self.add_heading(before, text_of(token))
            self.links += [Link(each, path) for each in token.children or [] if each.type in ("link_open", "image")]
        self.title = next((each["name"] for each in self.headings.values()), path.name)

    def add_heading(self, token, text):
        """Gives the heading the anchor that it has on GitHub."""
        anchor = first = re.sub(r"[^\w -]", "", text.lower()).replace(" ", "-")
        repeats = 0
        while anchor in self.headings:
            repeats += 1
            anchor = f"{first}-{repeats}"
        token.attrs["id"] = anchor
        self.headings[anchor] = {"name": text, "id": anchor, "level": int(token.tag[1]), "children": []}

    def warn(self, problem):
        log.warning("%s: %s", self.path.relative_to(ROOT), problem)

    def html(self):
        for link in self.links:
            if link.exists():
                target = documents.get(name_of(link.target))
                if link.anchor and not (target and link.anchor in target.headings):
                    self.warn(f"no such heading: {link.written}")
                link.token.attrs[link.attribute] = url_of(link.target, link.anchor, Path(name_of(self.path)).parent)
            elif link.target:
                self.warn(f"no such file: {link.written}")
            elif link.attribute == "src":
                self.warn(f"an image from another host: {link.written}")
        return MARKDOWN.renderer.render(self.tokens, MARKDOWN.options, {})


def entry(path, anchor=""):
    document = documents[name_of(path)]
    directory = path.parent if path.name == "README.md" else path
    return {
        "title": document.headings[anchor]["name"] if anchor in document.headings else document.title,
        "url": url_of(path, anchor),
        "children": [entry(each) for each in sorted(directory.glob("*.md")) if each != path],
    }


def sidebar():
    """The headings of docs/README.md, each with the links in the first column of its table."""
    tokens = documents[name_of(INDEX)].tokens
    sections = []
    for number, token in enumerate(tokens):
        if token.type == "heading_open" and token.tag == "h2":
            sections.append({"title": text_of(tokens[number + 1]), "entries": []})
        elif token.type == "tr_open" and sections:
            links = (Link(each, INDEX) for each in tokens[number + 2].children if each.type == "link_open")
            sections[-1]["entries"] += [entry(link.target, link.anchor) for link in links if link.exists()]
    listed = {each["url"] for section in sections for top in section["entries"] for each in [top, *top["children"]]}
    for path in DOCS.rglob("*.md"):
        if path != INDEX and url_of(path) not in listed:
            documents[name_of(path)].warn("not listed in docs/README.md")
    return sections


def on_files(files, config):
    documents.clear()
    found = {}
    waiting = sorted(DOCS.rglob("*.md"))
    while waiting:
        path = waiting.pop(0)
        name = name_of(path)
        if name in found:
            continue
        found[name] = File(name, config.docs_dir, config.site_dir, False)
        found[name].abs_src_path = str(path)
        if path.suffix not in IMAGES:
            documents[name] = Document(path)
            waiting += [link.target for link in documents[name].links if link.exists()]
    config.extra["sidebar"] = sidebar()
    theme = [each for each in files if not Path(each.abs_src_path).resolve().is_relative_to(DOCS)]
    return Files([*theme, *found.values()])


def on_page_read_source(page, config):
    """Leaves Python-Markdown nothing to render."""
    return ""


def on_page_content(html, page, config, files):
    document = documents[page.file.src_uri]
    page.title = document.title
    page.toc = get_toc(list(document.headings.values()))
    return document.html()


def on_post_build(config):
    site = Path(config.site_dir)
    # under file://, a page may load a script, but may not fetch JSON
    index = site / "search/search_index.json"
    (site / "search/index.js").write_bytes(b"const manual = " + index.read_bytes() + b";\n")
    index.unlink()
    # copyfile follows Debian's link into /usr/share/javascript
    shutil.copyfile(Path(mkdocs.contrib.search.__file__).parent / "templates/search/lunr.js", site / "search/lunr.js")
    for sitemap in site.glob("sitemap.xml*"):
        sitemap.unlink()
