/** Entry point of a figure's frame. site/figure-frames.ts generates the HTML. */
import type { Outcome } from '../../../core/lesson/figure/figure.ts';
import { wake } from '../../essay/wake.ts';
import { Lazy } from '../../ui/loading/lazy.svelte.ts';
import { asked } from '../asked.ts';
import { applyOverrides } from '../overrides.ts';
import { openPorts } from '../ports.ts';
import type { Call, News } from '../protocol.ts';
import { heightNow, setTheme, watchHeight } from './first-paint.ts';

/** Loaded lazily, because it includes the figure parser, which built-in figures don't need. */
const OWN = new Lazy(() => import('./own-figure.ts'));

applyOverrides(asked.search);
const shown = show().then(
	(): News => ({ type: 'ready', lesson: '', steps: [], machines: [] }),
	(error: Error): News => ({ type: 'error', message: error.message })
);
const tell = openPorts(act, async () => [await shown, { type: 'resize', height: heightNow() }]);
watchHeight((height) => tell({ type: 'resize', height }));

async function show(): Promise<void> {
	const still = document.querySelector<HTMLElement>('[data-figure]');
	const onresult = ({ result, isReached = false }: Outcome): void => tell({ type: 'result', result, isReached });
	if (still) await wake(still, { onresult });
	else
		await (
			await OWN.request()
		).showOwn(document.getElementById('own')!, onresult, (message) => tell({ type: 'error', message }));
}

function act(call: Call): void {
	if (call.type !== 'setTheme') throw new Error(`swarm-lab: only labs have "${call.type}", and this is a figure`);
	setTheme(call.theme);
}
