import { json } from '@codemirror/lang-json';
import { yaml } from '@codemirror/lang-yaml';
import { indentService, StreamLanguage } from '@codemirror/language';
import { dockerFile } from '@codemirror/legacy-modes/mode/dockerfile';
import { nginx } from '@codemirror/legacy-modes/mode/nginx';
import { properties } from '@codemirror/legacy-modes/mode/properties';
import { shell } from '@codemirror/legacy-modes/mode/shell';
import { toml } from '@codemirror/legacy-modes/mode/toml';
import type { Extension } from '@codemirror/state';
import type { FileKind } from './file-kind.ts';

/**
 * Indents a new YAML line like the previous line, or one level deeper if that line opens a block. The parser's
 * indentation is unreliable for incomplete files.
 */
const yamlIndentation = indentService.of((context, position) => {
	const { from, text } = context.lineAt(position, -1);
	if (context.simulatedBreak === null) return null;
	const above = text.slice(0, position - from);
	const opensBlock = /:( +[|>][-+]?)?\s*$/.test(above);
	const isMapping = /^ *- +[\w.-]+:(\s|$)/.test(above);
	return (opensBlock || isMapping ? /^ *(- +)?/ : /^ */).exec(above)![0].length + (opensBlock ? context.unit : 0);
});

export const LANGUAGES: Readonly<Record<FileKind, Extension>> = {
	yaml: [yaml(), yamlIndentation],
	json: json(),
	dockerfile: StreamLanguage.define(dockerFile),
	shell: StreamLanguage.define(shell),
	nginx: StreamLanguage.define(nginx),
	toml: StreamLanguage.define(toml),
	settings: StreamLanguage.define(properties),
	text: []
};
