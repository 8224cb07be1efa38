import { expect, it, vi } from 'vitest';
import { callOf, forwardCall } from '../../../../src/app/simulation/worker-client/source.ts';
import { localSource, openSession, TWO_MACHINES } from '../../embed/lab.ts';

it("reports a control's fault that's refused, or that meets a bug", async () => {
	const source = localSource();
	const bug = new Error('a bug');
	const call = callOf((name, args) => (args[0] === 'heal' ? Promise.reject(bug) : forwardCall(source, name, args)));
	const { session } = openSession({ ...source, call });
	const failures: unknown[] = [];
	session.onFailure = (failure) => failures.push(failure);
	await session.start(TWO_MACHINES);
	for (const fault of ['power off hand', 'power off nobody', 'heal']) session.inject(fault);
	await vi.waitFor(() => expect(failures).toHaveLength(2));
	expect(failures).toContainEqual({ error: bug });
	expect(failures).toContainEqual({ refusal: expect.stringContaining('nobody') as string });
});
