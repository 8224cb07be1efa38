import type { DaemonLogEvent } from '../../sim/daemon-log-event.ts';
import type { TraceEvent } from '../../trace-events.ts';
import { inModule, type LogTopic, type LogWriter } from './log-writer.ts';

const START = [
	'Starting up',
	'Loading containers: start.',
	'Loading containers: done.',
	'Daemon has completed initialization'
];

/** True if the error comes from a manager that rejected a join request, rather than from local validation. */
const isRefusedJoin = (event: TraceEvent | undefined, error: string): boolean =>
	event?.type === 'api.response' && event.path.includes('/swarm/join') && error.startsWith('rpc error');

/**
 * Logs daemon startup and shutdown, and failed requests, pulls and tasks. Like dockerd, it doesn't log successful
 * operations.
 */
export class EngineLines implements LogTopic {
	private isUp = false;
	/** The previous trace event. An `error` event always describes the event just before it. */
	private previous: TraceEvent | undefined;

	constructor(private readonly log: LogWriter) {}

	event(event: TraceEvent): void {
		const { log, previous } = this;
		this.previous = event;
		if (!('where' in event) || event.where !== log.where) return;
		if (event.type === 'machine') {
			if (event.daemon === 'up' && !this.isUp) for (const line of START) log.write('info', line);
			this.isUp = event.daemon === 'up';
		} else if (event.type === 'container' && event.state === 'exited') {
			const fields = { module: 'libcontainerd', namespace: 'moby', topic: '/tasks/delete', type: '*events.TaskDelete' };
			log.write('info', 'ignoring event', { container: event.id, ...fields });
		} else if (event.type === 'error' && previous?.type === 'api.response' && previous.status >= 500) {
			log.write(
				'error',
				`Handler for ${previous.method} ${previous.path.split('?')[0]!} returned error: ${event.text.value}`
			);
		} else if (
			event.type === 'error' &&
			(previous?.type === 'engine.swarm' || isRefusedJoin(previous, event.text.value))
		) {
			log.write('error', `cluster exited with error: ${event.text.value}`);
		}
	}

	remark(remark: DaemonLogEvent): void {
		const { log } = this;
		if ('task' in remark) {
			const { what, task, why } = remark;
			if (task.nodeId !== log.nodeIdOf(log.where)) return;
			log.write('error', what === 'pull failed' ? 'pulling image failed' : 'fatal task error', {
				...inModule(log, 'node/agent/taskmanager'),
				error: why,
				'service.id': task.serviceId ?? '',
				'task.id': task.id
			});
		} else if (remark.where === log.where) {
			if (remark.what === 'stopping') log.write('info', "Processing signal 'terminated'");
			if (remark.what === 'stopped') log.write('info', 'Daemon shutdown complete');
			if (remark.what === 'no image' && !log.isRecent)
				log.write('info', `Attempting next endpoint for pull after error: ${remark.why}`);
		}
	}
}
