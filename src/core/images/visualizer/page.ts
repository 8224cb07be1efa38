import type { Node } from '../../api/wire/node.ts';
import type { Service } from '../../api/wire/service.ts';
import type { Task } from '../../api/wire/task.ts';
import { escapeHtml } from '../../formats/html.ts';

const STYLE =
	'body{font:14px/1.4 system-ui,sans-serif;margin:1em;color:#222;background:#fff}h1{font-size:1.2em}h2{font-size:1em;margin:0}' +
	'main{display:grid;grid-template-columns:repeat(auto-fill,minmax(9em,1fr));gap:.6em}' +
	'section{padding:.6em;border:1px solid #888;border-radius:6px;overflow-wrap:anywhere}.down{border-style:dashed}' +
	'ul{margin:0;padding:0;list-style:none}li{margin-top:.4em;padding:.4em;background:#e8f0fa}small{display:block}';

/** Renders one column per node, listing the tasks whose desired state is running. */
export function swarmPage(
	root: string,
	nodes: readonly Node[],
	services: readonly Service[],
	tasks: readonly Task[]
): string {
	const names = new Map(services.map(({ ID, Spec }) => [ID, Spec.Name]));
	const rows = new Map(nodes.map(({ ID }) => [ID, [] as string[]]));
	for (const { ServiceID = '', NodeID = '', Slot, DesiredState, Status, Spec } of tasks) {
		if (DesiredState !== 'running' || !names.has(ServiceID)) continue;
		const name = escapeHtml(`${names.get(ServiceID)}${Slot ? `.${Slot}` : ''}`);
		const image = escapeHtml(Spec.ContainerSpec?.Image?.split('@')[0] ?? '');
		rows.get(NodeID)?.push(`<li><b>${name}</b> ${Status.State} <small>${image}</small></li>\n`);
	}
	const nameOf = ({ Description, ID }: Node): string => Description?.Hostname ?? ID;
	const columns = [...nodes]
		.sort((a, b) => (nameOf(a) < nameOf(b) ? -1 : 1))
		.map((node) => {
			const state = node.Status.State === 'ready' ? 'ready' : 'down';
			const labels = Object.entries(node.Spec.Labels ?? {}).map(([key, value]) => (value ? `${key}=${value}` : key));
			const about = escapeHtml([node.Spec.Role, state, ...labels].join(', '));
			const list = rows.get(node.ID)!.sort().join('');
			return `<section class="${state}"><h2>${escapeHtml(nameOf(node))}</h2> ${about}\n<ul>\n${list}</ul></section>\n`;
		});
	return page(root, `<main>\n${columns.join('')}</main>`);
}

/**
 * Renders a page that explains why the visualizer has no data.
 * @param message Docker's error message, or undefined if Docker didn't respond
 */
export function emptyPage(root: string, message: string | undefined): string {
	const why = message === undefined ? "Docker doesn't answer. It needs a manager's socket." : `Docker says: ${message}`;
	return page(root, `<p>The real visualizer stays empty now, because ${escapeHtml(why)}</p>`);
}

function page(root: string, body: string): string {
	return `<!DOCTYPE html>
<html lang="en">
<meta charset="utf-8">
<title>Visualizer</title>
<style>${STYLE}</style>
<h1>Visualizer</h1>
${body}
<p>Swarmlab draws this page itself. <a href="${escapeHtml(root)}">Reload</a> it to see what has changed.</p>
`;
}
