"""MkDocs hooks that let the same Markdown work in the repository and on the documentation site."""

import re
from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.pages import Page

RELATIVE_LINK = re.compile(r"\[([^\]]+)\]\((?!\w+:|#)([^)\s]+)\)")


def on_config(config: MkDocsConfig) -> MkDocsConfig:
    """Builds the navigation from the sections and links of the index page."""
    index = Path(config.docs_dir, "README.md").read_text(encoding="utf-8")
    navigation: list[dict[str, object]] = [{"Overview": "README.md"}]
    for section in index.split("\n## ")[1:]:
        heading, _, body = section.partition("\n")
        pages = [{title: link} for title, link in RELATIVE_LINK.findall(body) if not link.startswith("../")]
        navigation.append({heading: pages})
    config.nav = navigation
    return config


def on_page_markdown(markdown: str, page: Page, config: MkDocsConfig, **_: object) -> str:
    """Points links that leave docs/ at the repository, or turns them into text if its URL is not set."""
    docs = Path(config.docs_dir).resolve()

    def rewrite(link: re.Match[str]) -> str:
        target = (docs / page.file.src_uri).parent.joinpath(link[2]).resolve()
        if target.is_relative_to(docs):
            return link[0]
        path = target.relative_to(docs.parent).as_posix()
        if config.repo_url:
            return f"[{link[1]}]({config.repo_url}/blob/main/{path})"
        return f"{link[1]} (`{path}` in the repository)"

    return RELATIVE_LINK.sub(rewrite, markdown)
