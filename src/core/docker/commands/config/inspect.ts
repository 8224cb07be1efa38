import type { Config } from '../../../api/wire/config.ts';
import { fromBase64 } from '../../../formats/base64.ts';
import { goTimeString } from '../../../formats/go-time.ts';
import { inspectCommand, prettyLabels } from '../secrets-configs.ts';

export const inspect = inspectCommand('config', describe);

/** Formats a config for `inspect --pretty`. */
function describe({ ID: id, Spec: spec, CreatedAt: created, UpdatedAt: updated }: Config): string {
	let text = `ID:\t\t\t${id}\nName:\t\t\t${spec.Name}\n`;
	text += prettyLabels(spec.Labels);
	text += `Created at:            \t${goTimeString(created).toLowerCase()}\n`;
	text += `Updated at:            \t${goTimeString(updated).toLowerCase()}\n`;
	if (spec.Data !== undefined) text += `Data:\n${fromBase64(spec.Data)}\n`;
	return text;
}
