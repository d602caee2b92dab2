// Searches the index that MkDocs has written. There is no worker, because browsers refuse one under file://.
const MOST_RESULTS = 50;
const titles = new Map(manual.docs.map(each => [each.location, each.title]));
const sections = manual.docs.filter(each => each.location.includes('#'));

lunr.tokenizer.separator = /\W+/;
const index = lunr(function () {
  // "not" and "no" matter in an error message
  this.pipeline.remove(lunr.stopWordFilter);
  this.field('title', {boost: 5});
  this.field('text');
  sections.forEach((section, id) => this.add({id, ...section}, {boost: /^(dev|decisions|source)\//.test(section.location) ? 0.3 : 1}));
});

// The sections with all the words, or else with any word that begins like one. The exact phrase comes first.
/** @type {(words: string[], phrase: RegExp) => Section[]} */
function matching(words, phrase) {
  let hits = index.query(query => query.term(words, {presence: lunr.Query.presence.REQUIRED}));
  if (hits.length === 0) {
    hits = index.query(query => query.term(words).term(words, {wildcard: lunr.Query.wildcard.TRAILING, usePipeline: false}));
  }
  const isExact = (/** @type {Section} */ section) => words.length > 1 && phrase.test(`${section.title} ${section.text}`);
  return hits.map(hit => sections[Number(hit.ref)]).sort((a, b) => Number(isExact(b)) - Number(isExact(a)));
}

/** @type {(tag: string, ...children: (Node | string)[]) => HTMLElement} */
function element(tag, ...children) {
  const result = document.createElement(tag);
  result.append(...children);
  return result;
}

/** @type {(text: string, pattern: RegExp) => HTMLElement} */
function excerpt(text, pattern) {
  const start = text.lastIndexOf(' ', text.search(pattern) - 60) + 1;
  const parts = text.slice(start, start + 260).split(pattern);
  return element('p', start > 0 ? '… ' : '', ...parts.map((part, i) => i % 2 ? element('mark', part) : part), ' …');
}

/** @param {string} query */
function show(query) {
  const words = lunr.tokenizer(query).map(String);
  const phrase = new RegExp(`\\b(${words.join('\\W+')})\\b`, 'i');
  const anyWord = new RegExp(`\\b(${words.join('|')})`, 'i');
  const found = words.length === 0 ? [] : matching(words, phrase);
  document.querySelectorAll('#count')[0].textContent =
    `Sections found: ${found.length}.` + (found.length > MOST_RESULTS ? ` These are the best ${MOST_RESULTS}.` : '');
  document.querySelectorAll('#results')[0].replaceChildren(...found.slice(0, MOST_RESULTS).map(section => {
    const page = titles.get(section.location.split('#')[0]);
    const link = element('a', page === section.title ? page : `${page} › ${section.title}`);
    link.setAttribute('href', section.location);
    return element('article', link, excerpt(section.text, phrase.test(section.text) ? phrase : anyWord));
  }));
}

const input = document.getElementsByTagName('input')[0];
input.value = new URLSearchParams(location.search).get('q') || '';
show(input.value);
