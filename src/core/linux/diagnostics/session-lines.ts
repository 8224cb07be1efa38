import { formatDuration } from '../../formats/go-duration.ts';
import type { DaemonLogEvent } from '../../sim/daemon-log-event.ts';
import type { TraceEvent } from '../../trace-events.ts';
import { connectionError, DEADLINE, inModule, refusedBy, type LogTopic, type LogWriter } from './log-writer.ts';

/**
 * Generates the agent's and the dispatcher's log lines about sessions. A ready worker going down isn't logged, because
 * the real leader only logs that at debug level.
 */
export class SessionLines implements LogTopic {
	private manager = '';

	constructor(private readonly log: LogWriter) {}

	event(event: TraceEvent): void {
		const { log } = this;
		if (!('where' in event) || event.where !== log.where) return;
		if (event.type === 'dispatcher.register')
			log.write('info', `worker ${log.nodeIdOf(event.node)} was successfully registered`, {
				method: '(*Dispatcher).register'
			});
		if (event.type === 'node.state' && event.was === 'unknown' && event.node.state === 'down') {
			const node = event.node.id;
			const fields = { ...inModule(log, 'dispatcher'), method: '(*Dispatcher).markNodesUnknown', node };
			log.write('info', `heartbeat expiration for node ${node} in state "unknown"`, fields);
		}
	}

	remark(remark: DaemonLogEvent): void {
		const { log } = this;
		if (!('where' in remark) || remark.where !== log.where) return;
		const fields = inModule(log, 'node/agent');
		if (remark.what === 'session') {
			this.manager = remark.manager;
			log.write('info', `manager selected by agent for new session: ${this.peer}`, fields);
		} else if (remark.what === 'session failed') {
			const error = this.errorOf(remark.why);
			if (remark.why === 'heartbeat')
				log.write('error', `heartbeat to manager ${this.peer} failed`, {
					...fields,
					error,
					method: '(*session).heartbeat'
				});
			log.write('error', 'agent: session failed', {
				...fields,
				error,
				backoff: formatDuration(remark.backoffMs * 1e6)
			});
		}
	}

	private get peer(): string {
		const { log, manager } = this;
		return manager === log.where ? '{ }' : `{${log.nodeIdOf(manager)} ${log.addressOf(manager)}:2377}`;
	}

	private errorOf(why: string): string {
		if (why === 'heartbeat') return DEADLINE;
		if (why === 'timeout' || why === DEADLINE) return 'session initiation timed out';
		if (why === 'refused') return refusedBy(this.log, this.manager);
		if (why === 'reset') return 'EOF';
		return why.startsWith('authentication') ? connectionError(why) : why;
	}
}
