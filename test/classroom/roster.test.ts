import { expect, it } from 'vitest';
import { attendanceOf } from '../../src/classroom/table/attendance.ts';
import {
	parseNameList,
	readNameList,
	namesIn,
	unusedName,
	type NameList
} from '../../src/classroom/table/name-list.ts';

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
	['two names on one line', 'José Lima, Ben Müller', BOTH],
	['two Chinese names on one line', '李娜，王小明。', CHINESE],
	['Chinese names with spaces between them', '李娜 王小明 张伟\n刘洋', [...CHINESE, '张伟', '刘洋']],
	['a sentence', 'Present: José Lima, Ben Müller and Cleo Park.', [...BOTH, 'Cleo Park']],
	['a wrapped list', 'José Lima, Ben Müller,\nCleo Park, Dan Roy', [...BOTH, 'Cleo Park', 'Dan Roy']],
	['a wrapped Chinese list', '李娜、王小明\n张伟、刘洋', [...CHINESE, '张伟', '刘洋']],
	['one family name first', 'Lima, José', ['Lima José']],
	['family names first on one line', 'Lima, José; Müller, Ben', ['Lima, José', 'Müller, Ben']],
	['one row', '17,José Lima,j@example.org', ['José Lima']],
	['recipients', 'José Lima <j@example.org>; Ben Müller <b@example.org>;', BOTH],
	[
		'recipients with commas',
		'To: "Lima, José" <j@example.org>, c@example.org,\n Ben Müller <b@example.org>',
		['Lima, José', 'c@example.org', 'Ben Müller']
	],
	["Outlook's recipients", 'Lima, José <j@example.org>; Müller, Ben <b@example.org>', ['Lima, José', 'Müller, Ben']],
	['an apostrophe', "Dan O'Roy <dan.o'roy@example.org>, Ben Müller <b@example.org>", ["Dan O'Roy", 'Ben Müller']],
	['Chinese recipients', '"李娜"<l@example.org>；王小明<w@example.org>', CHINESE],
	['addresses beside names', 'José Lima (j@example.org)\nBen Müller - b@example.org', BOTH],
	['addresses in brackets on one line', 'José Lima (j@example.org), Ben Müller (b@example.org)', BOTH],
	['addresses in a column', 'Name,Group\nJosé Lima <j@example.org>,A\nBen Müller <b@example.org>,B', BOTH],
	[
		'a Markdown table',
		'# Class\n\n| No. | Name |\n| --: | :-- |\n| 1 | **José Lima** |\n| 2 | Ben Müller |\n\nSee you!',
		BOTH
	],
	['a Markdown table with other headings', 'Who | Group\n-|-\nJosé Lima | A\nBen Müller | B', BOTH],
	['a printed table', '+----+\n| Name |\n+----+\n| José Lima |\n| Ben Müller |\n+----+', BOTH],
	['a Markdown list', '## Class\n---\n- [x] José Lima\n- [ ] Ben Müller', BOTH],
	['a Chinese total', '序号,学号,姓名,备注\n1,007,李娜,\n2,008,王小明,\n合计,,2人,', CHINESE],
	['Chinese footnotes', '姓名\n李娜\n王小明\n共 2 人\n制表人：张老师', CHINESE],
	['a total', 'First name,Last name,Points\nJosé,Lima,1\nBen,Müller,2\nTotal,,3', BOTH],
	['a count', 'José Lima\nBen Müller\n2 students', BOTH],
	[
		'names that look like totals',
		'Last name,First name,ID\nSum,Ka Ho,1\nLearner,No 2,2',
		['Ka Ho Sum', 'No 2 Learner']
	],
	['headings on each page', 'Name,ID\nJosé Lima,1\nName,ID\nBen Müller,2', BOTH],
	['quoted names on one line', '"Lima, José", "Müller, Ben"', ['Lima, José', 'Müller, Ben']],
	['two Chinese names with a space', '李娜 王小明', CHINESE],
	['a labelled count', 'Name,ID\nJosé Lima,1\nBen Müller,2\nNumber of students,2', BOTH],
	['only three headings', 'Group,Name,Email\n', 'empty'],
	['a workbook', 'PK\x03\x04', 'workbook'],
	['only headings', 'Name,Email', 'empty'],
	['too many rows', 'Ana\n'.repeat(2001), 'large']
];

it.each(FILES)('reads a roster: %s', async (_, content, expected) => {
	const list = await readNameList(new Blob([new Uint8Array(Buffer.from(content))]), ['windows-1252']);
	expect(typeof list === 'string' ? list : namesIn(list)).toEqual(expected);
});

it('says what it leaves out of a roster', () => {
	const read = (text: string): NameList => parseNameList(text) as NameList;
	expect(read('姓名,学号\n李娜,1\n合计,1人').skipped).toEqual(['合计 1人']);
	expect(read('| José Lima |\n| --- |\n| Ben Müller |').skipped).toEqual(['José Lima']);
	expect(unusedName(read('José Lima, Ben Müller\nCleo Park, Dan Roy'))).toBe('Ben Müller');
	expect(unusedName(read('José Lima,Group Red\nBen Müller,Group Red'))).toBeUndefined();
});

it('finds who is missing, and does not guess between two people', () => {
	const roster = ['Lima, José', 'Ben Müller', 'Ana Park', 'Ana Roy', '王小明', '李娜', '李娜'];
	expect(attendanceOf(roster, ['jose lima', 'Ben', 'Ana', '王明', '李 娜'])).toEqual({
		missing: ['Ana Park', 'Ana Roy', '王小明', '李娜'],
		unlisted: ['Ana', '王明']
	});
});
