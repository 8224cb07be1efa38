import { SECRET_NAME } from '../picture-redactor.ts';
import { scanComment, scanComments, splitValue } from './comments.ts';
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
/** Matches a line of /etc/exports, of /etc/hosts or of iptables' rules. They have no place for a password. */
const NETWORK_LINE =
	/^(?:\/[\w./-]+(?: +[\w./*-]+\([a-z_,=\d]+\))+|\d{1,3}(?:\.\d{1,3}){3}(?:\s+[a-z\d.-]+)+|\*(?:filter|nat)|COMMIT|:[\w-]+ \S+ \[0:0\]|-[AI] (?!.*--(?:comment|string))[\w ,.:/!+-]+)$/;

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
	else if (ENV.test(name)) scanSettings(file, scan);
	else if (isSecret || (isOneLine && SECRET_NAME.test(path) && !/^[A-Z_]+=[^=]/.test(text)))
		return scan.hide(file.trimmed(), '', true);
	else if (/^services:/m.test(text)) scanYaml(file, scan);
	else if (lines.length > 0 && lines.every((line) => SETTING.test(line.text))) scanSettings(file, scan);
	else if (lines.every((line) => NETWORK_LINE.test(line.text))) scanComments(file, [], scan);
	else scan.isChecked = false;
}

function scanSettings(file: Excerpt, scan: Scan): void {
	for (const line of file.matches(/\S.*/g).map((one) => one.trimmed())) {
		const [start, name] = SETTING.exec(line.text) ?? [];
		if (/^[#;]/.test(line.text)) scanComment(line, scan);
		else if (name === undefined) scan.isChecked &&= /^(?:\[.*\]|\w+)$/.test(line.text);
		else {
			scan.known.variables.add(name);
			scanValue(name, line.slice(start!.length), scan);
		}
	}
}

/** @param rest what follows the setting's name in its line */
function scanValue(name: string, rest: Excerpt, scan: Scan): void {
	const { value, comment } = splitValue(rest);
	if (!/^\$\{\w+\}$/.test(value.text)) scan.setting(name, value);
	if (comment) scanComment(comment, scan);
}

function scanDockerfile(file: Excerpt, scan: Scan): void {
	if (/<<-?["']?\w/.test(file.text)) scan.isChecked = false;
	for (const comment of file.matches(/^[ \t]*#.*/gm)) scanComment(comment.trimmed(), scan);
	// A comment can stand between the lines of one instruction.
	const code = file.decoded(/^[ \t]*#.*\r?\n/gm, () => '');
	for (const line of code.decoded(/\\\r?\n/g, () => ' ').matches(/^[ \t]*\w.*/gm)) {
		const [start = '', instruction = ''] = /^\s*(?:HEALTHCHECK(?: +--\S+)* +)?(\w+)\s*(?:--\S+\s+)*/i.exec(line.text)!;
		const rest = line.slice(start.length);
		if (/^(?:RUN|CMD|ENTRYPOINT)$/i.test(instruction)) {
			if (!scanArray(rest, scan)) scanLine(rest, scan);
		} else if (/^(?:ENV|ARG|LABEL)$/i.test(instruction)) {
			const [before, name] = /^([\w.-]+)\s+(?=\S)/.exec(rest.text) ?? [];
			if (name !== undefined) scanValue(name, rest.slice(before!.length), scan);
			else for (const pair of rest.words()) if (!/=\$\{?\w+\}?$/.test(pair.text)) scan.pair(pair);
		} else if (/:\/\/\S*@|\s#/.test(rest.text)) scan.isChecked = false;
	}
}
