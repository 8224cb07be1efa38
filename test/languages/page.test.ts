import { expect, it } from 'vitest';
import { branches as branchesEn } from '../../src/languages/en/branches.ts';
import { branches as branchesZhCN } from '../../src/languages/zh-CN/branches.ts';
import { cheatSheet as sheetEn } from '../../src/languages/en/cheat-sheet.ts';
import { errors as errorsEn } from '../../src/languages/en/errors.ts';
import { errors as errorsZhCN } from '../../src/languages/zh-CN/errors.ts';
import { classTexts as classesEn } from '../../src/languages/en/class.ts';
import { connect as connectEn } from '../../src/languages/en/connect.ts';
import { elsewhere as elsewhereEn } from '../../src/languages/en/elsewhere.ts';
import { editor as editorEn } from '../../src/languages/en/editor.ts';
import { breaking as breakingEn } from '../../src/languages/en/cluster/breaking.ts';
import { breaking as breakingZhCN } from '../../src/languages/zh-CN/cluster/breaking.ts';
import { web as webEn } from '../../src/languages/en/web.ts';
import { web as webZhCN } from '../../src/languages/zh-CN/web.ts';
import { experiment as experimentEn } from '../../src/languages/en/experiment.ts';
import { experiment as experimentZhCN } from '../../src/languages/zh-CN/experiment.ts';
import { hang as hangEn } from '../../src/languages/en/hang.ts';
import { hang as hangZhCN } from '../../src/languages/zh-CN/hang.ts';
import { obstacle as obstacleEn } from '../../src/languages/en/obstacle.ts';
import { obstacle as obstacleZhCN } from '../../src/languages/zh-CN/obstacle.ts';
import { turn as turnEn } from '../../src/languages/en/turn.ts';
import { search as searchEn } from '../../src/languages/en/search.ts';
import { turn as turnZhCN } from '../../src/languages/zh-CN/turn.ts';
import { search as searchZhCN } from '../../src/languages/zh-CN/search.ts';
import { stepFiles as stepFilesEn } from '../../src/languages/en/step-files.ts';
import { stepFiles as stepFilesZhCN } from '../../src/languages/zh-CN/step-files.ts';
import { offline as offlineEn } from '../../src/languages/en/offline.ts';
import { offline as offlineZhCN } from '../../src/languages/zh-CN/offline.ts';
import { postButtons as postButtonsEn } from '../../src/languages/en/post-buttons.ts';
import { postButtons as postButtonsZhCN } from '../../src/languages/zh-CN/post-buttons.ts';
import { panel as panelEn } from '../../src/languages/en/panel.ts';
import { panel as panelZhCN } from '../../src/languages/zh-CN/panel.ts';
import { embed as embedEn } from '../../src/languages/en/embed.ts';
import { embed as embedZhCN } from '../../src/languages/zh-CN/embed.ts';
import { demo as demoEn } from '../../src/languages/en/demo.ts';
import { demo as demoZhCN } from '../../src/languages/zh-CN/demo.ts';
import { watch as watchEn } from '../../src/languages/en/watch.ts';
import { watch as watchZhCN } from '../../src/languages/zh-CN/watch.ts';
import { sandbox as sandboxEn } from '../../src/languages/en/sandbox.ts';
import { sandbox as sandboxZhCN } from '../../src/languages/zh-CN/sandbox.ts';
import { share as shareEn } from '../../src/languages/en/share.ts';
import { share as shareZhCN } from '../../src/languages/zh-CN/share.ts';
import { keys as keysEn } from '../../src/languages/en/keys.ts';
import { keys as keysZhCN } from '../../src/languages/zh-CN/keys.ts';
import { seenBy as seenByEn } from '../../src/languages/en/cluster/seen-by.ts';
import { seenBy as seenByZhCN } from '../../src/languages/zh-CN/cluster/seen-by.ts';
import { page as en } from '../../src/languages/en/page.ts';
import { preview as previewEn } from '../../src/languages/en/preview.ts';
import { preview as previewZhCN } from '../../src/languages/zh-CN/preview.ts';
import { postHints as postHintsEn } from '../../src/languages/en/post-hints.ts';
import { postHints as postHintsZhCN } from '../../src/languages/zh-CN/post-hints.ts';
import { preferredLanguage } from '../../src/core/locale/languages.ts';
import { cheatSheet as sheetZhCN } from '../../src/languages/zh-CN/cheat-sheet.ts';
import { classTexts as classesZhCN } from '../../src/languages/zh-CN/class.ts';
import { connect as connectZhCN } from '../../src/languages/zh-CN/connect.ts';
import { elsewhere as elsewhereZhCN } from '../../src/languages/zh-CN/elsewhere.ts';
import { editor as editorZhCN } from '../../src/languages/zh-CN/editor.ts';
import { page as zhCN } from '../../src/languages/zh-CN/page.ts';

/** Sample arguments for the text functions that can't be called with numbers. */
const ARGUMENTS: Readonly<Record<string, unknown[]>> = {
	'.breaking.look.obstacle': [{ why: 'down', machine: 'wrk1' }],
	'.inEditor.odd': ['1.', true],
	'.step.copied': [['1', '2']],
	'.inEditor.at': ['', 2],
	'.classes.solutions': [['1', '2'], 2],
	'.classes.answers.names': [['1', '2']],
	'.classes.homework.overlap': [['1', '2']],
	'.classes.homework.unsent': [['1', '2']],
	'.classes.join.unknown': [['1', '2']],
	'.classes.marks.findings.loaded': [['1', '2']],
	'.learner.fromOthers': [['1', '2']],
	'.classes.marks.missing': [['1', '2']],
	'.embed.noMachine': [['1'], ['2', '3']],
	'.postButtons.list': [['1', '2']],
	'.givenFiles.leftOut': [['1', '2'], 3],
	'.connect.localShells': [['1', '2']],
	'.connect.needs': [['1', '2']],
	'.connect.silent': [['1', '2']],
	'.connect.gapsText': [['1', '2']],
	'.terminal.beyond.right': [['ERROR', 'PORTS']],
	'.terminal.punctuation': [true, ['＝'], ['=']],
	'.recording.differs.text': ['0.2.0', ['web: 2/3']],
	'.recording.differs.change': [{ what: 'web', was: '3/3', is: '2/3' }]
};
const argumentsFor = (path: string): unknown[] =>
	ARGUMENTS[path] ?? (path.startsWith('.elsewhere.') ? ['https://example.org/a', 404] : [2, 3, '28.2', 7, 1]);

/** Flattens a language's texts into a map from path to string. Texts that are functions are called with sample arguments. */
function strings(value: unknown, path = ''): Map<string, string> {
	const found = new Map<string, string>();
	const walk = (node: unknown, at: string): void => {
		if (typeof node === 'string') found.set(at, node);
		else if (typeof node === 'function')
			found.set(at, String((node as (...args: unknown[]) => string)(...argumentsFor(at))));
		else for (const [key, child] of Object.entries(node as object)) walk(child, `${at}.${key}`);
	};
	walk(value, path);
	return found;
}

// CodeMirror has its own English phrases.
const english = strings({
	...en,
	breaking: breakingEn,
	keys: keysEn,
	web: webEn,
	experiment: experimentEn,
	hang: hangEn,
	turn: turnEn,
	obstacle: obstacleEn,
	searchDialog: searchEn,
	postHints: postHintsEn,
	stepFiles: stepFilesEn,
	offline: offlineEn,
	panel: panelEn,
	embed: embedEn,
	postButtons: postButtonsEn,
	demo: demoEn,
	watch: watchEn,
	share: shareEn,
	sandbox: { ...en.sandbox, ...sandboxEn.start, ...sandboxEn.stacks },
	sandboxes: sandboxEn.stored,
	seenBy: seenByEn,
	branches: branchesEn,
	preview: previewEn,
	connect: connectEn,
	elsewhere: elsewhereEn,
	classes: classesEn,
	sheet: sheetEn,
	errors: errorsEn,
	inEditor: { ...editorEn, phrases: {} }
});
const chinese = strings({
	...zhCN,
	breaking: breakingZhCN,
	keys: keysZhCN,
	web: webZhCN,
	experiment: experimentZhCN,
	hang: hangZhCN,
	turn: turnZhCN,
	obstacle: obstacleZhCN,
	searchDialog: searchZhCN,
	postHints: postHintsZhCN,
	stepFiles: stepFilesZhCN,
	offline: offlineZhCN,
	panel: panelZhCN,
	embed: embedZhCN,
	postButtons: postButtonsZhCN,
	demo: demoZhCN,
	watch: watchZhCN,
	share: shareZhCN,
	sandbox: { ...zhCN.sandbox, ...sandboxZhCN.start, ...sandboxZhCN.stacks },
	sandboxes: sandboxZhCN.stored,
	seenBy: seenByZhCN,
	branches: branchesZhCN,
	preview: previewZhCN,
	connect: connectZhCN,
	elsewhere: elsewhereZhCN,
	classes: classesZhCN,
	sheet: sheetZhCN,
	errors: errorsZhCN,
	inEditor: { ...editorZhCN, phrases: {} }
});
/** The paths of texts that may be identical in both languages, or empty in one. */
const SAME =
	/^\.(product|diagramNames\.raft\.\d|sandbox\.(docker|kind)|recording\.fileName|contents\.progressFile|keys\.groups\.\d+\.rows\.\d+\.0|sandbox\.examples\.(wordpress|traefik)\.title)$/;

it(`has the same ${english.size} texts in both languages`, () => {
	expect(english.size).toBeGreaterThan(150);
	expect([...chinese.keys()]).toEqual([...english.keys()]);
	const untranslated = [...english].filter(
		([path, text]) => !SAME.test(path) && /[a-z]{3}/i.test(text) && chinese.get(path) === text
	);
	expect(untranslated).toEqual([]);
});

it('never scolds, praises or exclaims', () => {
	for (const [path, text] of english)
		expect.soft(text, path).not.toMatch(/\b(wrong|oops|simply|just(?! guessing)|please|great)\b|!/i);
	for (const [path, text] of chinese) expect.soft(text, path).not.toMatch(/[！!您]|错误答案|请(?!求)/);
});

it('writes Chinese with spaces around Latin letters and digits, and with full-width punctuation', () => {
	for (const [path, text] of chinese) {
		if (path.startsWith('.keys.groups') || path === '.top.cluster' || path === '.top.machines') continue;
		expect.soft(text, path).not.toMatch(/\p{Script=Han}[A-Za-z0-9]|[A-Za-z0-9]\p{Script=Han}/u);
		expect.soft(text, path).not.toMatch(/\p{Script=Han}[,:;?]/u);
	}
});

it("chooses the first supported language from the browser's list", () => {
	expect(preferredLanguage(['fr', 'zh-TW', 'en'])).toBe('zh-CN');
	expect(preferredLanguage(['de-DE', 'en-GB'])).toBe('en');
	expect(preferredLanguage([])).toBe('en');
});
