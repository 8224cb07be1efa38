import { expect, it } from 'vitest';
import { firstColumns, widestTable } from '../../../src/app/screens/first-column.ts';

// As Docker prints them: `docker ps` and `docker node ls`, between commands.
const SCREEN = `root@pi6 $ docker ps
CONTAINER ID   IMAGE                    COMMAND   NAMES
e83ad20f60c8   hypriot/rpi-whoami       "/bin"    whoami.2.ici9lpba2ale82pcg2h4d1n8u
c56d7ddddcd2   hypriot/rpi-whoami       "/bin"    whoami.1.sensti6zx62fg4589w9gmp4ua
root@pi6 $ docker node ls
ID                          NAME  MEMBERSHIP  STATUS
2haary8nuzorten5mcjqlvhil * pi6   Accepted    Ready
b33k8d0iy0ou2qo1z5v4qcgns   pi1   Accepted    Ready
I'm c56d7ddddcd2, and this line is no row of a table
WARNING: No swap limit support`;

it('keeps the first column of each table, and nothing of other lines', () => {
	expect(firstColumns(SCREEN.split('\n')).map((part) => part.trimEnd())).toEqual([
		'',
		'CONTAINER ID',
		'e83ad20f60c8',
		'c56d7ddddcd2',
		'',
		'ID',
		'2haary8nuzorten5mcjqlvhil *',
		'b33k8d0iy0ou2qo1z5v4qcgns',
		'',
		''
	]);
});

it('knows how wide the widest table is, and takes long sentences for none', () => {
	const error = `Error response from daemon: ${'x'.repeat(300)}`;
	expect(widestTable([error, 'root@mgr1 $ docker ps', ''])).toBe(0);
	const table = [`ID             NAME        IMAGE`, `r1d2kuiu0wv4   web.1       ${'y'.repeat(120)}   `];
	expect(widestTable([error, ...table, 'root@mgr1 $ '])).toBe(27 + 120);
});
