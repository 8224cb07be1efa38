import type { Run } from '../../../core/drill/report.ts';
import type { AppState } from '../../page/state/app-state.svelte.ts';
import type { Words } from './words.ts';

/** Opens a run as a sandbox, goes back to where its test began, and lets it play from there. */
export async function watch(run: Run, app: AppState, { drill, drillPage }: Words): Promise<void> {
	// Without its outcome, nothing is compared, and nothing is said about it.
	const { outcome: _, ...recording } = run.recording;
	const managers = recording.cluster.machines.filter(({ role }) => role === 'manager');
	// The terminal of one that's still there at the end.
	const active = (managers.find(({ name }) => name !== run.stopped) ?? managers[0]!).name;
	const { route } = app.router;
	app.workspace.setOpen('timeline', true);
	// As with a link, it doesn't take the place of one of the user's own sandboxes.
	const opened = app.openSession(recording, { isShared: true, desk: { columns: { machines: [active], active } } });
	app.workspace.showDiagram(run.type === 'leader' ? 'raft' : 'replicas');
	app.notices.note = {
		tone: 'plain',
		title: drillPage.watching(drill.tests[run.type](run.service).replaceAll('`', '')),
		text: drillPage.takeOver,
		action: {
			text: route.page === 'drill' ? drillPage.back : drillPage.backToSwarm,
			run() {
				app.notices.note = undefined;
				app.go(route);
			}
		}
	};
	await opened;
	const { session } = app.sandboxes;
	if (session?.begun?.recording !== recording || session.stopped) return;
	await session.time.look(run.from);
	if (app.session === session && !matchMedia('(prefers-reduced-motion: reduce)').matches) session.time.play();
}
