# The manual as HTML, in target/site:  mkdocs build -f packaging/site/mkdocs.yml
site_name: Cairn manual
docs_dir: ../../docs
site_dir: ../../target/site
strict: true
# under file://, a link to a directory does not open its index.html
use_directory_urls: false
hooks: [hooks.py]
# The search of the stock themes needs a web server.
theme:
  name: null
  custom_dir: theme
  include_search_page: true
  search_index_only: true
