import type { Run } from '../../../core/drill/report.ts';
import type { AppState } from '../../state/app-state.svelte.ts';
import type { ReportTexts } from './texts.ts';
import { actionTimes } from '../../simulation/session/shared-actions.ts';
import { watchedRuns } from './sandbox-stack.ts';

/** Opens a test run in a sandbox, seeks to the start of the test, and starts playback. */
export async function watch(run: Run, app: AppState, { drill, drillPage }: ReportTexts): Promise<void> {
	// Drop the recorded outcome, so that the page doesn't verify the replay and show a notice about it.
	const { outcome: _, ...recording } = run.recording;
	const managers = recording.cluster.machines.filter(({ role }) => role === 'manager');
	// Open the terminal of a manager that the test didn't stop.
	const active = (managers.find(({ name }) => name !== run.stopped) ?? managers[0]!).name;
	const { route } = app.router;
	app.workspace.setOpen('timeline', true);
	const desk = { columns: { machines: [active], active }, sharedTimes: actionTimes(recording.inputs) };
	// Open the run like a shared link, so that it doesn't replace one of the user's saved sandboxes.
	const opened = app.openSession(recording, { isShared: true, desk });
	if (app.sandboxes.session) watchedRuns.add(app.sandboxes.session);
	app.workspace.diagram.reset(run.type === 'leader' ? 'raft' : 'replicas');
	app.workspace.showDiagram();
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
	if (!session?.hasStartedFrom(recording) || session.stopped) return;
	await session.time.seek(run.from);
	if (app.session === session && !matchMedia('(prefers-reduced-motion: reduce)').matches) session.time.play();
}
