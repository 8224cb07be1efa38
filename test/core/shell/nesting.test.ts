import { expect, test } from 'vitest';
import { startMachines } from '../world/started-machines.ts';

test.each(['f $(($1 - 1))', '{ { f $(($1 - 1)); }; }', 'eval f $(($1 - 1))'])(
	'functions nest 200 deep with %s',
	(call) => {
		const { run } = startMachines('29', { formed: false });
		const define = `f() { if [ $1 = 1 ]; then echo bottom; else ${call}; fi; }`;
		expect(run(`${define}; f 200`)).toBe('bottom\n');
		expect(run(`${define}; f 201`)).toContain('f: maximum function nesting level exceeded (200)');
	}
);
