import type { Secret } from '../../../api/wire/secret.ts';
import { goTimeString } from '../../../formats/go-time.ts';
import { inspectCommand, prettyLabels } from '../secrets-configs.ts';

export const inspect = inspectCommand('secret', describe);

/** Formats a secret for `inspect --pretty`. */
function describe({ ID: id, Spec: spec, CreatedAt: created, UpdatedAt: updated }: Secret): string {
	let text = `ID:              ${id}\nName:              ${spec.Name}\n`;
	text += prettyLabels(spec.Labels);
	text += `Driver:            ${spec.Driver?.Name ?? ''}\n`;
	text += `Created at:        ${goTimeString(created).toLowerCase()}\n`;
	text += `Updated at:        ${goTimeString(updated).toLowerCase()}\n`;
	return text;
}
