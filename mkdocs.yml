# The documentation site. testing/build-tools/site builds it.
site_name: Binnacle
site_dir: target/site
repo_url: !ENV [BINNACLE_REPOSITORY_URL, null]
strict: true
# Lets a browser open the built pages without a web server.
use_directory_urls: false
theme:
  name: readthedocs
  highlightjs: false
hooks:
  - testing/build-tools/site_hooks.py
markdown_extensions:
  - pymdownx.superfences
  - toc:
      permalink: true
# The index of the decision records links to them.
not_in_nav: /design/decisions/0*
validation:
  links:
    anchors: warn
