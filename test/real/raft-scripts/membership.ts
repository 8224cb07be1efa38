import { changeMembers, initialProgress } from '../../../src/core/raft/confchange.ts';
import type { Configuration } from '../../../src/core/raft/confchange.ts';
import { describeProgressMap } from './describe.ts';
import { ConfChangeRefused } from '../../../src/core/raft/errors.ts';
import { changesFromText } from './changes.ts';
import { NotModelled } from './not-modelled.ts';
import type { Directive } from './parse.ts';

const MAX_INFLIGHT = 10;

/** Runs etcd's test scripts for membership changes. Each `simple` command in a script counts as one log entry. */
export class MembershipScript {
	private configuration: Configuration = { voters: [], progress: new Map() };
	private lastIndex = 0;

	run({ command, input }: Directive): string {
		const lastIndex = this.lastIndex++;
		if (command !== 'simple') throw new NotModelled('joint consensus');
		const changes = changesFromText(input);
		try {
			this.configuration = changeMembers(this.configuration, changes, () => initialProgress(lastIndex, MAX_INFLIGHT));
		} catch (error) {
			if (error instanceof ConfChangeRefused) return error.message;
			throw error;
		}
		const { voters, progress } = this.configuration;
		return `voters=(${voters.join(' ')})\n${describeProgressMap(progress)}`;
	}
}
