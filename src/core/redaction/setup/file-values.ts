import { SECRET_NAME } from '../picture-redactor.ts';
import type { Excerpt } from './excerpt.ts';
import { baseName, type Scan } from './scan.ts';
import { scanLine } from './shell-values.ts';
import { scanArray, scanYaml } from './yaml-values.ts';

/** Longer files aren't parsed. They're data, or minified. */
export const MAX_FILE_LENGTH = 100_000;

const YAML = /\.(?:ya?ml|json)$/;
const ENV = /(?:^|\.)env(?:\.|$)|\.(?:ini|properties|cnf|toml)$/;
const CODE = /\.(?:html?|css|[cm]?[jt]s|py|php|sql|md|conf)$|^package(?:-lock)?\.json$/;
const SHEBANG = /^#!.*\b(?:ba|da|a)?sh\b/;
const SETTING = /^(?:export +)?([A-Za-z_][\w.-]*) *= */;
/** Matches a setting that's commented out, or whose value begins with `#`, so that it's read as a comment. */
const IN_COMMENT =
	/^[ \t]*(?:#[ \t#]*(?:- +)?(?:export +)?([\w.-]+)(?:=|: +)|(?:.{0,200} --)?([\w.-]+):? +(?=#\S))(.+)/gm;

export const isScript = (path: string, text: string): boolean =>
	path.endsWith('.sh') || SHEBANG.test(text) || isDockerfile(baseName(path));
const isDockerfile = (name: string): boolean => /(?:^|\.)(?:Docker|Container)file(?:\.|$)/i.test(name);

/** Finds the hidden values in a file. If its format isn't one of those that we parse, the scan says so. */
export function scanFile(path: string, file: Excerpt, scan: Scan): void {
	const name = baseName(path);
	const { text } = file;
	const lines = file.matches(/^[ \t]*[^\s#;].*/gm).map((line) => line.trimmed());
	const isSecret = scan.known.secretFiles.has(name);
	const isOneLine = !text.trim().includes('\n');
	if (text.trim() === '') return;
	if (CODE.test(name) && !isSecret) return void (scan.isChecked = false);

	if (isDockerfile(name)) scanDockerfile(file, scan);
	else if (isScript(path, text)) scanLine(file, scan);
	else if (YAML.test(name)) scanYaml(file, scan);
	else if (ENV.test(name)) lines.forEach((line) => scanSetting(line, scan));
	else if (isSecret || (isOneLine && SECRET_NAME.test(path) && !/^[A-Z_]+=[^=]/.test(text)))
		return scan.hide(file.trimmed(), '', true);
	else if (/^services:/m.test(text)) scanYaml(file, scan);
	else if (lines.length > 0 && lines.every((line) => SETTING.test(line.text)))
		lines.forEach((line) => scanSetting(line, scan));
	else return void (scan.isChecked = false);

	for (const { 0: line, 1: commented, 2: bare, 3: value = '', index } of text.matchAll(IN_COMMENT)) {
		const setting = commented ?? bare!;
		const end = index + line.length;
		if (SECRET_NAME.test(setting) && !/^secrets$/.test(setting))
			scan.setting(setting, unquoted(file.slice(end - value.length, end).trimmed()));
	}
}

function scanSetting(line: Excerpt, scan: Scan): void {
	const [start, name] = SETTING.exec(line.text) ?? [];
	if (name === undefined) return void (scan.isChecked &&= /^(?:\[.*\]|\w+)$/.test(line.text));
	scan.known.variables.add(name);
	const value = unquoted(line.slice(start!.length));
	if (!/^\$\{\w+\}$/.test(value.text)) scan.setting(name, value);
}

/** Returns a setting's value without its quotes, and without a comment after it. */
function unquoted(value: Excerpt): Excerpt {
	const quoted = /^(["'])(.*)\1(?:\s+#.*)?$/.exec(value.text)?.[2];
	return quoted === undefined
		? value.slice(0, /\s#\s/.exec(value.text)?.index).trimmed()
		: value.slice(1, quoted.length + 1);
}

function scanDockerfile(file: Excerpt, scan: Scan): void {
	if (/<<-?["']?\w/.test(file.text)) scan.isChecked = false;
	for (const line of file.decoded(/\\\r?\n/g, () => ' ').matches(/^[ \t]*\w.*/gm)) {
		const [start = '', instruction = ''] = /^\s*(?:HEALTHCHECK(?: +--\S+)* +)?(\w+)\s*(?:--\S+\s+)*/i.exec(line.text)!;
		const rest = line.slice(start.length);
		if (/^(?:RUN|CMD|ENTRYPOINT)$/i.test(instruction)) {
			if (!scanArray(rest, scan)) scanLine(rest, scan);
		} else if (/^(?:ENV|ARG|LABEL)$/i.test(instruction)) {
			const [before, name] = /^([\w.-]+)\s+(?=\S)/.exec(rest.text) ?? [];
			if (name !== undefined) scan.setting(name, unquoted(rest.slice(before!.length)));
			else for (const pair of rest.words()) if (!/=\$\{?\w+\}?$/.test(pair.text)) scan.pair(pair);
		} else if (/:\/\/\S*@/.test(rest.text)) scan.isChecked = false;
	}
}
