import { expect, it } from 'vitest';
import { attendanceOf } from '../../src/classroom/table/attendance.ts';
import { readNameList, namesIn } from '../../src/classroom/table/name-list.ts';

const BOTH = ['José Lima', 'Ben Müller'];
const CHINESE = ['李娜', '王小明'];
const FILES: [string, string | Buffer, string[] | string][] = [
	['plain lines', 'José Lima\n\n Ben\u00a0Müller ', BOTH],
	['a numbered list', '1. José Lima\n2. Ben Müller', BOTH],
	['one line', 'José Lima, Ben Müller, Cleo', [...BOTH, 'Cleo']],
	['family names first', 'Lima, José\nMüller, Ben', ['Lima José', 'Müller Ben']],
	['cells without headings', '17\tJosé\tLima\tj@example.org\n18\tBen\tMüller\tb@example.org', BOTH],
	['roles without headings', 'José Lima,Student\nBen Müller,Student', BOTH],
	['UTF-8 with a mark', '\ufeff"First name","Last name",Username\r\nJosé,Lima,jl\r\nBen,Müller,bm\r\n,,\r\n', BOTH],
	['Windows-1252', Buffer.from('sep=;\r\nName;Vorname;Note\r\nLima;José;1,3\r\nMüller;Ben;2,0', 'latin1'), BOTH],
	['French Moodle', 'Prénom,"Nom de famille","Nom d’utilisateur"\nJosé,Lima,jl\nBen,Müller,bm', BOTH],
	['French capitals', 'NOM;PRENOM\nLima;José\nMüller;Ben', BOTH],
	['Italian', 'Nome,Cognome\nJosé,Lima\nBen,Müller', BOTH],
	['UTF-16', Buffer.from('\ufeffStudent #\tName\r\n1\tJosé Lima\r\n2\tBen Müller', 'utf16le'), BOTH],
	['Mac Roman', Buffer.from('Name\rJos\x8e Lima\rBen M\x9fller', 'latin1'), BOTH],
	['GBK', Buffer.from('d0d5c3fb0d0ac0eec4c80d0acdf5d0a1c3f7', 'hex'), CHINESE],
	['a title above', '网络一班,,\n序号,学号,姓名\n1,007,李　娜\n2,008,王小明', CHINESE],
	['Chinese names in two columns', '名,姓\n娜,李\n小明,王', CHINESE],
	['quotes', 'Student,Notes\n  Points Possible,\n"Lima, José","a;\n""b"""', ['Lima, José']],
	['a workbook', 'PK\x03\x04', 'workbook'],
	['only headings', 'Name,Email', 'empty'],
	['too many rows', 'Ana\n'.repeat(2001), 'large']
];

it.each(FILES)('reads a roster: %s', async (_, content, expected) => {
	const list = await readNameList(new Blob([new Uint8Array(Buffer.from(content))]), ['windows-1252']);
	expect(typeof list === 'string' ? list : namesIn(list)).toEqual(expected);
});

it('finds who is missing, and does not guess between two people', () => {
	const roster = ['Lima, José', 'Ben Müller', 'Ana Park', 'Ana Roy', '王小明', '李娜', '李娜'];
	expect(attendanceOf(roster, ['jose lima', 'Ben', 'Ana', '王明', '李 娜'])).toEqual({
		missing: ['Ana Park', 'Ana Roy', '王小明', '李娜'],
		unlisted: ['Ana', '王明']
	});
});
