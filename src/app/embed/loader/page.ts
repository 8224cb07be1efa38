/**
 * Entry point of embed.html, for sites that allow iframes but not scripts. Shows the `<swarm-lab>` preview, and
 * navigates to the live lab when the reader starts it.
 */
import { OPTIONS } from '../options.ts';
import { setContentSecurityPolicy } from '../policy.ts';
import { VERSION, type Connect, type Hello, type News } from '../protocol.ts';
import { frameOf } from './figure-list.ts';
import { OVERRIDES } from './styles.ts';

setContentSecurityPolicy();
const params = new URLSearchParams(location.search);
const lab = document.createElement('swarm-lab');
for (const name of [...OPTIONS, 'lang', 'theme', 'loading']) {
	const value = params.get(name);
	if (value !== null) lab.setAttribute(name, value);
}
for (const name of OVERRIDES) lab.style.setProperty(`--swarm-${name}`, params.get(name) ?? '');
document.documentElement.lang = params.get('lang') ?? navigator.language;
lab.addEventListener('swarm:start', (event) => {
	if (params.has('figure')) return;
	event.preventDefault();
	// Don't add a history entry, so that the Back button still leaves the host page.
	location.replace(`embed-live.html${location.search}`);
});
// Forward errors to the host page from here, because the lab that normally reports them won't start.
lab.addEventListener('swarm:error', (event) => {
	const { message } = (event as CustomEvent<{ message: string }>).detail;
	addEventListener('message', ({ source, data, ports: [port] }: MessageEvent<Partial<Connect> | undefined>) => {
		if (source === parent && data?.type === 'swarm-lab:connect')
			port?.postMessage({ type: 'error', message } satisfies News);
	});
	parent.postMessage({ type: 'swarm-lab:hello', v: VERSION } satisfies Hello, '*');
});
document.addEventListener('DOMContentLoaded', () => void show());

async function show(): Promise<void> {
	const figure = params.get('figure');
	const found = figure !== null && (await frameOf(figure.trim(), document.documentElement.lang));
	if (found) location.replace(found.url.href + location.search + location.hash);
	else document.body.append(lab);
}
