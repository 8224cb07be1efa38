import { tiePunctuation } from '../common/tie-punctuation.ts';
import { hexagon } from '../app/ui/icons/hexagon.ts';
import { ICON_RADIUS, machinePath } from '../app/ui/icons/machine-shapes.ts';
import { ICONS } from '../app/ui/icons/icons.ts';
import { closingOf } from '../app/catalog/closing.ts';
import { faultWords } from '../app/course/lesson/commands/fault-words.ts';
import type { FigureBlock } from '../app/course/figure/still.ts';
import { blockerOf, visibleBlocks, visibleGoals } from '../app/catalog/visible-blocks.ts';
import { PANE_NAMES } from '../app/simulation/session/pane-names.ts';
import type { Course } from '../core/lesson/course/course.ts';
import { shortPath } from '../core/lesson/files/file-names.ts';
import { showCommand } from '../core/lesson/script/placeholders.ts';
import { mainSteps, checksOf, type Block, type FigureRow, type Lesson } from '../core/lesson/lesson-types.ts';
import { ClusterView } from '../core/view/cluster.ts';
import type { MachineMark } from '../core/view/machine-mark.ts';
import { textsIn } from '../languages/all.ts';
import { pageLanguageOf, SOURCE_LANGUAGE, type Language, type LanguageTag } from '../core/locale/languages.ts';
import { directionOf, nameOf } from '../core/locale/language-tags.ts';
import { escapeText } from '../core/formats/html.ts';
import type { FirstScreen } from './first-screen.ts';
import { siteLanguages, versionIn } from './site-languages.ts';

/** Matches the app's script tags, except for the `async` script that starts the worker. */
const SCRIPTS = /<script type="module"(?! async)[^>]*><\/script>|<link rel="modulepreload"[^>]*>/g;

/**
 * CSS that hides all languages but the reader's. Without JavaScript, it shows the source language unless the URL
 * fragment selects another.
 */
const oneLanguage = (languages: readonly LanguageTag[]): string =>
	`${languages
		.map((one) => `:root[data-language=${one}] .first:not(#${one}${one === SOURCE_LANGUAGE ? ',:target' : ''}),`)
		.join('')}:root:not([data-language]) .first:not(#${SOURCE_LANGUAGE},:target),.first:target~.first{display:none}`;

/**
 * Returns index.html with a lesson's first step prerendered, so that it's readable before the scripts load. The live
 * app then replaces it.
 * @param index the built index.html
 * @param lessons the same lesson in each of its languages
 * @param screen the terminals' initial contents; if omitted, they're left empty
 * @param languages the languages that the site offers
 */
export function lessonPage(
	index: string,
	css: string,
	lessons: readonly Lesson[],
	course: Course,
	screen?: FirstScreen,
	languages: readonly LanguageTag[] = siteLanguages(lessons)
): string {
	const main = versionIn(lessons, SOURCE_LANGUAGE)!;
	const title = escapeText(`${main.title} · Swarmlab`);
	const summary = escapeText(main.summary);
	const head = [
		`<title>${title}</title>`,
		`<meta name="description" content="${summary}" />`,
		`<meta property="og:type" content="article" />`,
		`<meta property="og:site_name" content="Swarmlab" />`,
		`<meta property="og:title" content="${escapeText(main.title)}" />`,
		`<meta property="og:description" content="${summary}" />`
	];
	// Put the source language last. Without scripts, the linked translation can only hide the elements after it.
	const views = languages
		.toReversed()
		.map((tag) => firstView(versionIn(lessons, tag)!, tag, languages, course, screen));
	let page = index;
	const replace = (part: RegExp, by: string): void => {
		if (!part.test(page)) throw new Error(`index.html has no ${String(part)}`);
		page = page.replace(part, () => by);
	};
	replace(
		/<html lang="en">/,
		`<html lang="en" data-lesson="${escapeText(main.id)}" data-step="${escapeText(main.steps[0]!.id)}">`
	);
	replace(/<meta\s+name="description"[^>]*>\s*/, '');
	page = page.replace(/<meta name="sandbox-files"[^>]*>\s*/, '');
	replace(/<title>[^<]*<\/title>/, head.join('\n\t\t'));
	replace(
		/(?=<\/head>)/,
		`<style>${css.replace(/\/\*[^]*?\*\//g, '').replace(/\s+/g, ' ')}${oneLanguage(languages)}</style>\n\t`
	);
	// Defer the scripts in a template, because compiling them would delay the first layout. The early script activates
	// them afterwards.
	const scripts = `<template id="scripts">${page.match(SCRIPTS)?.join('') ?? ''}</template>`;
	// Preload the scripts after the styles, while the network is otherwise idle.
	const preloads = [...scripts.matchAll(/(?:src|href)="([^"]*)"/g)]
		.filter(([, file]) => !index.includes(`fetchpriority="high" src="${file}"`))
		.map(([, file]) => `<link rel="preload" as="script" crossorigin fetchpriority="low" href="${file}">`);
	replace(SCRIPTS, '');
	replace(/(?=<\/head>)/, preloads.join(''));
	replace(
		/<div id="app">[^]*<\/div>(?=\s*<(?:script|\/body)>)/,
		`<div id="app">\n${views.join('\n')}\n</div>\n${scripts}`
	);
	return page;
}

/** Renders the lesson's initial view as static HTML. Parts that need the simulation are left empty. */
function firstView(
	lesson: Lesson,
	tag: LanguageTag,
	languages: readonly LanguageTag[],
	course: Course,
	screen: FirstScreen | undefined
): string {
	const language = pageLanguageOf(tag);
	const t = textsIn(language).page;
	const step = lesson.steps[0]!;
	const chapter = course.chapters.find(({ id }) => id === lesson.chapter)?.title[tag];
	const open = visibleBlocks(step, {});
	const closing: readonly Block[] = closingOf(step);
	const isShown = (block: Block): boolean => open.includes(block) && !closing.includes(block);
	const html = (blocks: readonly Block[]): string[] =>
		blocks.filter(({ turn }) => !turn).map((block) => blockHtml(block, lesson, language));
	// Readers without scripts can't unlock the rest of the step, so include it in `<noscript>`.
	const later = html(step.blocks.filter((block) => !isShown(block))).join('');
	const cells = mainSteps(lesson.steps).map(({ challenge }, i) =>
		cell(i === 0 ? 'here' : challenge ? 'challenge' : '')
	);
	const other = languages
		.filter((one) => one !== tag)
		.map((one) => `<a href="#${one}" lang="${one}">${nameOf(one)}</a>`)
		.join(' ');
	return `<div class="first" lang="${language}" id="${tag}">
<header class="first-bar outline-bar">${MARK}<span class="outline-word">swarmlab</span><p>${
		chapter ? `<span>${escapeText(chapter)}</span><i>/</i>` : ''
	}<strong ${ownText(lesson)}>${escapeText(lesson.title)}</strong></p></header>
<div class="first-page">
<main class="first-lesson">
<div class="first-text">
<p class="first-steps"><span>${cells.join('')}</span>${t.step.of(1, mainSteps(lesson.steps).length)}</p>
<noscript><p class="note"><span>${t.step.withoutScripts} ${other}</span></p></noscript>
${lesson.language === tag ? '' : `<p class="note">${icon('question', 18)}${t.step.notTranslated(nameOf(tag, language))}</p>`}<h1 ${ownText(lesson)}>${escapeText(step.title)}</h1>
<article lang="${lesson.language}">
${[prose(lesson.intro, lesson), ...html(step.blocks.filter(isShown)), later && `<noscript>${later}</noscript>`].filter(Boolean).join('\n')}
</article>
</div>
${goalsHtml(lesson, language)}
<div class="first-foot"></div>
</main>
<div class="first-workspace"><div class="first-diagram"></div><div class="first-line"></div>${step.show?.includes('timeline') ? '<div class="first-time"></div>' : ''}<div class="first-terminal">${screen ? terminalHtml(screen, language) : ''}</div></div>
</div>
</div>`;
}

/** Renders a static copy of Goals.svelte. */
function goalsHtml(lesson: Lesson, language: Language): string {
	const step = lesson.steps[0]!;
	const checks = checksOf(step);
	const hold = blockerOf(step, {}, false, () => false);
	const rows = visibleGoals(step, hold, []).map(
		(i) => `<li>${cell('')}<span ${ownText(lesson)}>${withoutButtons(checks[i]!.goal)}</span></li>`
	);
	if (hold && !('awaited' in hold))
		rows.push(
			`<li class="first-todo">${icon('flag', 18)}<span>${textsIn(language).page.goals.todo.question}</span></li>`
		);
	return rows.length > 0 ? `<ul class="first-goals">${rows.join('')}</ul>` : '';
}

/** Renders a static copy of TerminalPane.svelte. The early script handles typing until xterm has loaded. */
function terminalHtml({ machines, prompt }: FirstScreen, language: Language): string {
	const t = textsIn(language).page;
	const [first] = machines;
	const tabs = machines.map(({ name, mark }) => `<b>${glyph(mark)}${escapeText(name)}</b>`);
	const others = [...PANE_NAMES.map((pane) => t.panes[pane]), t.editor.tab].map((name) => `<span>${name}</span>`);
	return `<div class="first-tabs" aria-hidden="true"><p>${[...tabs, ...others].join('')}</p>${icon('more', 16)}</div>
<div class="first-screen" role="group" data-machine="${escapeText(first!.name)}" aria-label="${escapeText(t.terminal.label(first!.name))}"><p aria-hidden="true"><b>${escapeText(prompt)}</b> <span></span><i> </i><span></span></p></div>`;
}

/** Renders a block without interactive controls or lazily loaded content. */
function blockHtml(block: Block, lesson: Lesson, language: Language): string {
	const t = textsIn(language).page;
	switch (block.type) {
		case 'html':
		case 'checklist':
		case 'download':
			return prose(block.html, lesson);
		case 'turn': {
			const { title, show } = textsIn(language).turn;
			const { blocks } = lesson.steps[0]!;
			const cards = blocks.slice(blocks.indexOf(block) + 1).slice(0, block.cards);
			const summary = cards[0]?.type === 'change' ? show.change : cards.length > 1 ? show.commands : show.command;
			const hidden = cards.map((card) => blockHtml(card, lesson, language)).join('');
			return `<div class="first-turn" lang="${language}"><b>${title}</b>${prose(block.html, lesson)}<details><summary>${summary}</summary>${hidden}</details></div>`;
		}
		case 'note':
			return `<div class="note">${icon('question', 18)}${prose(block.html, lesson, 'prose small')}</div>`;
		case 'command': {
			const { node, text } = block.command;
			const shown = showCommand(text, node, new ClusterView(), t.command.blank);
			return commandHtml(node, machine(lesson, node), shown, t.command.click, language);
		}
		case 'fault': {
			const machines = lesson.cluster.machines.map(({ name }) => name);
			const words =
				faultWords(block.text, machines, textsIn(pageLanguageOf(lesson.language)).faultCards) ?? t.command.fault;
			const typed = `fault ${block.text}`.replaceAll('|', '\\|');
			return commandHtml(words.replaceAll('`', ''), icon('bolt', 16), typed, t.command.act, language);
		}
		case 'output':
			return `<pre>${escapeText(block.text)}</pre>`;
		case 'file':
		case 'change': {
			const { machine, path, lines } = block.type === 'file' ? block.file : block.change;
			return `<pre>${escapeText([`${shortPath(path)} (${machine})`, ...lines].join('\n'))}</pre>`;
		}
		case 'predict':
			return `<section lang="${language}"><p>${icon('flag', 16)}${t.predict.before}</p><h2 ${ownText(lesson)}>${withoutButtons(block.ask)}</h2></section>`;
		case 'figure': {
			const ways = block.rows.map(rowHtml);
			return `<figure class="first-boxes">${ways.join('')}<figcaption>${escapeText(block.caption)}</figcaption></figure>`;
		}
		case 'simulation':
			return figureHtml(block, lesson, language);
		default:
			return '';
	}
}

const figureHtml = ({ figure, early }: FigureBlock, lesson: Lesson, language: Language): string =>
	early?.[language] ?? prose(`<p>${escapeText(figure.caption)}</p>`, lesson, 'prose small');

/**
 * Renders a static copy of Command.svelte, with machine, command and hint in one row if they fit. No script can measure
 * the width here, so each command gets its own CSS rule.
 */
function commandHtml(name: string, glyph: string, shown: string, hint: string, language: Language): string {
	const needed = Math.ceil(70 + name.length * 7.2 + shown.length * 7.8 + textsIn(language).page.command.hintWidth);
	const isTall = shown.length > 30 || shown.includes('\n');
	const rule = isTall ? '' : `<style>@container (width<${needed}px){.needs-${needed}{${TALL}}}</style>`;
	// A line may break before an option, but not within one.
	const pieces = shown
		.split(/(\s+)/)
		.map((piece) => (piece.startsWith('-') ? `<i>${escapeText(piece)}</i>` : escapeText(piece)));
	return `${rule}<div class="first-command needs-${needed}" lang="${language}"${isTall ? ` style="${escapeText(TALL)}"` : ''}><span>${glyph}${escapeText(name)}</span><code>${pieces.join('')}</code><small>${hint}</small></div>`;
}

const TALL =
	"--form:'node hint' 'code code'/1fr auto;--node-line:0 0 1px;--hint-line:0 0 1px;--hint-ground:var(--sunk);--node-height:1.8125rem";

const cell = (state: string): string =>
	`<svg viewBox="-9 -9 18 18" aria-hidden="true"${state && ` class="${state}"`}><path d="M${hexagon(7.6)}z"/></svg>`;
const icon = (name: keyof typeof ICONS, size: number): string =>
	`<svg class="first-icon" width="${size / 16}rem" height="${size / 16}rem" viewBox="0 0 16 16" aria-hidden="true"><path d="${ICONS[name]}"/></svg>`;
function machine({ cluster }: Lesson, name: string): string {
	const role = cluster.machines.find((one) => one.name === name)?.role ?? 'worker';
	return glyph({ shape: role, leader: false });
}
/** Renders a static copy of MachineGlyph.svelte. */
function glyph({ shape, leader }: Pick<MachineMark, 'shape' | 'leader'>): string {
	return `<svg class="first-icon${leader ? ' first-leader' : ''}" width=".9375rem" height=".9375rem" viewBox="-8 -8 16 16" aria-hidden="true"><path d="${machinePath(shape, ICON_RADIUS)}"/></svg>`;
}
const ARROW =
	'<svg width="18" height="12" viewBox="0 0 18 12" aria-hidden="true"><path d="M1 6h15M12 2l4 4-4 4"/></svg>';
/** A static copy of the logo in Logo.svelte. */
const MARK =
	'<svg class="first-mark" viewBox="0 0 24 24" aria-hidden="true"><path d="M12 1.05 16.76 3.8v5.5L12 12.05 7.24 9.3V3.8z"/><path d="M6.71 10.45 11.47 13.2v5.5l-4.76 2.75L1.95 18.7v-5.5z"/><path d="M17.29 10.45 22.05 13.2v5.5l-4.76 2.75L12.53 18.7v-5.5z"/></svg>';

/** Returns the attributes that mark a lesson's own words. */
const ownText = ({ language }: Lesson): string => `lang="${language}" dir="${directionOf(language)}"`;

const prose = (html: string, lesson: Lesson, name = 'prose'): string =>
	html && `<div class="${name}" ${ownText(lesson)}>${tiePunctuation(withoutButtons(html))}</div>`;

/** Replaces the buttons in a lesson's HTML with spans. The HTML is already safe to insert. */
function withoutButtons(html: string): string {
	return html
		.replace(/<button [^>]*class="(term|jump)"[^>]*>/g, '<span class="$1">')
		.replaceAll('</button>', '</span>');
}

/** Returns a row of a box diagram, or a frame within one. */
function rowHtml({ label, flow }: FigureRow): string {
	const box = (text: string): string => `<b>${escapeText(text)}</b>`;
	const parts = flow.map((part) => {
		if (typeof part === 'string') return box(part);
		return Array.isArray(part) ? `<span>${part.map(box).join('')}</span>` : rowHtml(part);
	});
	return `<div><p>${escapeText(label)}</p><div>${parts.join(ARROW)}</div></div>`;
}
