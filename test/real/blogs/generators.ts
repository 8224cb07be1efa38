// Configures seven static site generators with default settings, short URLs, and a dark mode switch if the theme has one.
import { join } from 'node:path';
import type { Variant } from './recipes.ts';

export interface Generator {
	/** The generator's heading in docs/reference/posts.md. */
	name: string;
	/** The packages to install: Debian package names, or npm packages with their versions. */
	packages: { apt: string[] } | { npm: Record<string, string> };
	/** The command that builds the blog into the folder `out`. */
	command: [program: string, ...args: string[]];
	/** Returns the configuration files, including the recipe's settings. */
	files(settings: string, variant: Variant): Record<string, string>;
	postFile(post: string): string;
	/** Writes a code block with line numbers. */
	numbered(language: string, code: string): string;
	/** Selectors for the post's text, and for the theme's controls. */
	content: string;
	darkSwitch?: string;
	copyButton?: string;
	/** A JavaScript expression that's true once the theme's client-side router is ready. Omitted if the theme has no router. */
	routerReady?: string;
}

const fence = (info: string, code: string): string => `\`\`\`${info}\n${code}\`\`\``;

export const GENERATORS: readonly Generator[] = [
	{
		name: 'Hugo',
		packages: { apt: ['hugo'] },
		// Hugo has no default theme, so use our own layouts.
		command: ['hugo', '--destination', 'out', '--layoutDir', join(import.meta.dirname, 'hugo-layouts')],
		files: (settings) => ({ 'hugo.toml': `title = "Notes"\nbaseURL = "/"\n${settings}` }),
		postFile: (post) => `content/${post}.md`,
		numbered: (language, code) => fence(`${language} {linenos=${language === 'bash' ? 'inline' : 'table'}}`, code),
		content: 'article',
		darkSwitch: '#theme-toggle'
	},
	{
		name: 'Jekyll',
		packages: { apt: ['jekyll', 'jekyll-theme-minima'] },
		command: ['jekyll', 'build', '--destination', 'out'],
		files: (settings) => ({
			'_config.yml': `title: Notes
theme: minima
permalink: /:title/
defaults: [{ scope: { type: posts }, values: { layout: post } }]
${settings}`,
			'index.md': '---\nlayout: home\n---'
		}),
		postFile: (post) => `_posts/2024-05-01-${post}.md`,
		numbered: (language, code) =>
			code.includes('{{') ? fence(language, code) : `{% highlight ${language} linenos %}\n${code}{% endhighlight %}`,
		content: '.post-content'
	},
	{
		name: 'MkDocs',
		packages: { apt: ['mkdocs', 'mkdocs-material', 'python3-pymdownx'] },
		command: ['mkdocs', 'build', '--site-dir', 'out'],
		files: (settings, variant) => ({
			'mkdocs.yml': `site_name: Notes
site_url: https://blog.example/
theme:
  name: material
  features: [navigation.instant, content.code.copy]
  palette:
    - { scheme: default, toggle: { icon: material/brightness-7, name: Dark } }
    - { scheme: slate, toggle: { icon: material/brightness-4, name: Light } }
markdown_extensions: [meta${variant === 'tag' ? ', pymdownx.highlight, pymdownx.superfences' : ''}]
${settings}`,
			'docs/index.md': '# Notes'
		}),
		postFile: (post) => `docs/${post}.md`,
		numbered: (language, code) => fence(`${language} linenums="1"`, code),
		content: 'article',
		darkSwitch: '[data-md-component=palette] label:visible',
		copyButton: '[data-clipboard-target]',
		routerReady: `!!window.document$ && Object.keys(sessionStorage).some((key) => key.endsWith('__sitemap'))`
	},
	{
		name: 'Hexo',
		packages: {
			npm: {
				hexo: '8.1.2',
				'hexo-generator-index': '4.0.0',
				'hexo-renderer-ejs': '2.0.0',
				'hexo-renderer-marked': '7.0.1',
				'hexo-renderer-stylus': '3.0.1',
				'hexo-theme-landscape': '1.1.0'
			}
		},
		command: ['hexo', 'generate', '--bail'],
		files: (settings) => ({ '_config.yml': `title: Notes\npermalink: :title/\npublic_dir: out\n${settings}` }),
		postFile: (post) => `source/_posts/${post}.md`,
		// Hexo adds line numbers to every code block, so a plain fence is enough.
		numbered: fence,
		content: '.article-entry'
	},
	{
		name: 'Eleventy',
		packages: { npm: { '@11ty/eleventy': '3.1.8', '@11ty/eleventy-plugin-syntaxhighlight': '5.0.2' } },
		command: ['eleventy', '--output', 'out'],
		files: (settings) => ({
			'eleventy.config.js': `module.exports = (eleventyConfig) => {
eleventyConfig.addPlugin(require('@11ty/eleventy-plugin-syntaxhighlight'));
eleventyConfig.addGlobalData('layout', 'post.liquid');
${settings}
};`,
			'_includes/post.liquid': `<!doctype html>
<html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>{{ title }}</title>
<style>body{max-width:40em;margin:auto;padding:1em}pre{overflow:auto;padding:1em;background:#eee}</style>
<h1>{{ title }}</h1><article>{{ content }}</article></html>`
		}),
		postFile: (post) => `${post}.md`,
		// Eleventy's highlighter writes no line numbers.
		numbered: fence,
		content: 'article'
	},
	{
		name: 'VitePress',
		packages: { npm: { vitepress: '1.6.4' } },
		command: ['vitepress', 'build', '--outDir', 'out'],
		files: (settings) => ({
			'.vitepress/config.mjs': `export default {\ntitle: 'Notes',\n${settings}\n};`,
			'index.md': '# Notes'
		}),
		postFile: (post) => `${post}/index.md`,
		numbered: (language, code) => fence(`${language}:line-numbers`, code),
		content: '.vp-doc',
		darkSwitch: '.VPSwitchAppearance:visible',
		copyButton: 'button.copy',
		routerReady: `!!document.querySelector('#app').__vue_app__`
	},
	{
		name: 'Docusaurus',
		packages: {
			npm: {
				'@docusaurus/core': '3.10.2',
				'@docusaurus/faster': '3.10.2',
				'@docusaurus/preset-classic': '3.10.2',
				react: '19.3.1',
				'react-dom': '19.3.1'
			}
		},
		command: ['docusaurus', 'build', '--out-dir', 'out'],
		files: (settings) => ({
			'docusaurus.config.js': `export default {
title: 'Notes',
url: 'https://blog.example',
baseUrl: '/',
trailingSlash: true,
future: { v4: true, faster: true },
themeConfig: { navbar: { title: 'Notes' } },
presets: [['classic', { docs: false, blog: { routeBasePath: '/', onUntruncatedBlogPosts: 'ignore' } }]],
${settings}
};`
		}),
		postFile: (post) => `blog/${post}.md`,
		numbered: (language, code) => fence(`${language} showLineNumbers`, code),
		content: 'article .markdown',
		darkSwitch: 'button[class*=toggleButton]:visible',
		copyButton: 'button[title=Copy]',
		routerReady: `document.documentElement.dataset.hasHydrated === 'true'`
	}
];
