import { singleQuoted } from '../core/formats/shell-quote.ts';

/** Where an author's repository has its copy of Swarmlab. */
export const COPY = '.github/swarmlab.zip';

/** GitHub fills in `${{ … }}` before the shell reads it, so that's split in two. */
const quoted = (word: string): string => (/^[\w./-]+$/.test(word) ? word : singleQuoted(word).replaceAll('{{', "{''{"));

/** What Swarmlab 0.3.0 wrote, and what we write instead. */
const RETIRED = [
	['checkout@v4', 'checkout@v7'],
	['setup-node@v4', 'setup-node@v7'],
	['node-version: 22\n      -', 'node-version: 24\n          package-manager-cache: false\n      -'],
	['configure-pages@v5', 'configure-pages@v6'],
	['upload-pages-artifact@v3', 'upload-pages-artifact@v5'],
	['deploy-pages@v4', 'deploy-pages@v5']
] as const;

/**
 * Brings a workflow that we wrote up to date, with the line endings that it has.
 * @returns undefined if it has other lessons or the author's own changes
 */
export function updatedWorkflow(saved: string, today: string): string | undefined {
	const updated = RETIRED.reduce((result, [old, now]) => result.replace(old, now), saved.replaceAll('\r\n', '\n'));
	if (updated !== today) return undefined;
	return saved.includes('\r\n') ? today.replaceAll('\n', '\r\n') : today;
}

/** The workflow for an author's repository. @param words what comes after `swarmlab site` */
export function pagesWorkflow(words: readonly string[]): string {
	return `# Publishes the lessons on GitHub Pages. Under Settings > Pages, the source has to be "GitHub Actions".
name: Pages

on:
  push:
  workflow_dispatch:

permissions: {}

jobs:
  build:
    if: github.ref == format('refs/heads/{0}', github.event.repository.default_branch)
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
          package-manager-cache: false
      - id: pages
        uses: actions/configure-pages@v6
      - name: Write the site
        env:
          SWARMLAB_URL: \${{ steps.pages.outputs.base_url }}
        run: |
          unzip -q ${COPY} -d "$RUNNER_TEMP/swarmlab"
          node "$RUNNER_TEMP/swarmlab/src/cli/swarmlab.mjs" ${['site', ...words].map(quoted).join(' ')} --out "$RUNNER_TEMP/site" --url "$SWARMLAB_URL"
          if [ -d versions ]; then cp -R versions/. "$RUNNER_TEMP/site"; fi
      - uses: actions/upload-pages-artifact@v5
        with:
          path: \${{ runner.temp }}/site

  deploy:
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: \${{ steps.deploy.outputs.page_url }}
    steps:
      - id: deploy
        uses: actions/deploy-pages@v5

# One after the other, so that an older push can't overtake a newer one.
concurrency: pages-\${{ github.ref }}
`;
}
