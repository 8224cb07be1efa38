import { expect, it } from 'vitest';
import {
	learnersIn,
	parseNameList,
	readRoster,
	rosterText,
	unusedName,
	WRITTEN,
	type NameList
} from '../../src/classroom/table/name-list.ts';

const BOTH = ['José Lima', 'Ben Müller'];
const FAMILY_FIRST = ['Lima José', 'Müller Ben'];
const CHINESE = ['李娜', '王小明'];
const FILES: [string, string | Buffer, string[] | string][] = [
	['plain lines', 'José Lima\n\n Ben\u00a0Müller ', BOTH],
	['a numbered list', '1. José Lima\n2. Ben Müller', BOTH],
	['one line', 'José Lima, Ben Müller, Cleo', [...BOTH, 'Cleo']],
	['family names first', 'Lima, José\nMüller, Ben', ['Lima José', 'Müller Ben']],
	['cells without headings', '17\tJosé\tLima\tj@example.org\n18\tBen\tMüller\tb@example.org', BOTH],
	['roles without headings', 'José Lima,Student\nBen Müller,Student', BOTH],
	['UTF-8 with a mark', '\ufeff"First name","Last name",Username\r\nJosé,Lima,jl\r\nBen,Müller,bm\r\n,,\r\n', BOTH],
	['a named separator', 'sep=;\r\nName;Vorname;Note\r\nLima;José;1,3\r\nMüller;Ben;2,0', FAMILY_FIRST],
	['French Moodle', 'Prénom,"Nom de famille","Nom d’utilisateur"\nJosé,Lima,jl\nBen,Müller,bm', BOTH],
	['French capitals', 'NOM;PRENOM\nLima;José\nMüller;Ben', FAMILY_FIRST],
	['Italian', 'Nome,Cognome\nJosé,Lima\nBen,Müller', BOTH],
	['UTF-16', Buffer.from('\ufeffStudent #\tName\r\n1\tJosé Lima\r\n2\tBen Müller', 'utf16le'), BOTH],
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
		['Sum Ka Ho', 'Learner No 2']
	],
	['headings on each page', 'Name,ID\nJosé Lima,1\nName,ID\nBen Müller,2', BOTH],
	['quoted names on one line', '"Lima, José", "Müller, Ben"', ['Lima, José', 'Müller, Ben']],
	['two Chinese names with a space', '李娜 王小明', CHINESE],
	['a labelled count', 'Name,ID\nJosé Lima,1\nBen Müller,2\nNumber of students,2', BOTH],
	['only three headings', 'Group,Name,Email\n', 'empty'],
	['a workbook', 'PK\x03\x04\x14\0', 'workbook'],
	['only headings', 'Name,Email', 'empty'],
	['too many rows', 'Ana\n'.repeat(2001), 'large']
];

it.each(FILES)('reads a roster: %s', async (_, content, expected) => {
	const file = await readRoster(new Blob([new Uint8Array(Buffer.from(content))]));
	const list = typeof file === 'string' ? file : parseNameList(file.text);
	expect(typeof list === 'string' ? list : learnersIn(list).map(({ name }) => name)).toEqual(expected);
});

it.each([
	['windows-1252', Buffer.from('José Müller\r\nSean O\x92Brien', 'latin1'), 'José Müller\nSean O’Brien'],
	['macintosh', Buffer.from('Name\rJos\x8e M\x9fller', 'latin1'), 'Name\nJosé Müller'],
	['macintosh', Buffer.from('Name\nJos\x8e M\x9fller', 'latin1'), 'Name\nJosé Müller'],
	['gb18030', Buffer.from('d0d5c3fb0d0ac0eec4c80d0acdf5d0a1c3f7', 'hex'), '姓名\n李娜\n王小明']
] as const)('asks for the encoding of a roster in %s, and then reads it', async (encoding, bytes, text) => {
	const file = new Blob([new Uint8Array(bytes)]);
	expect(await readRoster(file)).toBe('encoding');
	expect(await readRoster(file, encoding)).toEqual({ text });
});

const read = (...args: Parameters<typeof parseNameList>): NameList => parseNameList(...args) as NameList;
const learners = (...args: Parameters<typeof parseNameList>): string[] =>
	learnersIn(read(...args)).map(({ name, number }) => (number ? `${name} ${number}` : name));

it('says what it leaves out of a roster', () => {
	expect(read('姓名,学号\n李娜,1\n合计,1人').skipped).toEqual(['合计 1人']);
	expect(read('| José Lima |\n| --- |\n| Ben Müller |')).toMatchObject({ hasHeading: true, first: ['José Lima'] });
	expect(unusedName(read('José Lima, Ben Müller\nCleo Park, Dan Roy'))).toBe('Ben Müller');
	expect(unusedName(read('José Lima,Group Red\nBen Müller,Group Red'))).toBeUndefined();
});

const NUMBERED = ['José Lima 0042', 'Ben Müller 0107'];

it.each([
	'Name of student',
	'Student full name',
	'Preferred name',
	'Name (Last, First)',
	'Candidate',
	'Pupil',
	'Name des Studierenden',
	'Student Name',
	"Nom de l'élève",
	'ÖĞRENCİ ADI'
])('takes "%s" for a heading', (heading) => {
	expect(
		learners(`Student ID,"${heading}",Email\n0042,José Lima,j@example.org\n0107,Ben Müller,b@example.org`)
	).toEqual(NUMBERED);
	expect(learners(`${heading}\tMatr.-Nr.\nJosé Lima\t0042`)).toEqual(NUMBERED.slice(0, 1));
	expect(learners(`${heading}\nJosé Lima\nBen Müller`)).toEqual(BOTH);
});

it.each<[string, string, string[]]>([
	[
		"Moodle's participants",
		'"First name","Last name","ID number",Institution,Department,"Email address",Groups\nJosé,Lima,0042,,,j@example.org,"Group A"\nBen,Müller,0107,,,b@example.org,"Group B"',
		NUMBERED
	],
	[
		"Moodle's grading worksheet",
		'Identifier,"Full name","Email address",Status,Grade,"Maximum grade"\n"Participant 5531","José Lima",j@example.org,"No submission",,100.00\n"Participant 5532","Ben Müller",b@example.org,Submitted,,100.00',
		BOTH
	],
	[
		"Canvas's gradebook",
		'Student,ID,SIS User ID,SIS Login ID,Section,Quiz 1 (881),Current Score\n,,,,,Manual Posting,\n    Points Possible,,,,,10.00,(read only)\n"Lima, José",5531,20270042,jlima,Networks 1,8.00,80\n"Müller, Ben",5532,20270107,bmuller,Networks 1,,\n"Student, Test",5599,,0a1b2c,Networks 1,,',
		['Lima, José 20270042', 'Müller, Ben 20270107']
	],
	[
		"Blackboard's grade centre",
		'"Last Name"\t"First Name"\t"Username"\t"Student ID"\t"Last Access"\t"Availability"\n"Lima"\t"José"\t"jl12"\t"S0042"\t"2027-01-04 09:12:00"\t"Yes"\n"Müller"\t"Ben"\t"bm3"\t"S0107"\t""\t"Yes"',
		['Lima José S0042', 'Müller Ben S0107']
	],
	[
		"Brightspace's grades",
		'OrgDefinedId,Username,Last Name,First Name,End-of-Line Indicator\n#0042,#jlima,Lima,José,#\n#0107,#bmuller,Müller,Ben,#',
		['Lima José 0042', 'Müller Ben 0107']
	],
	['user names first', 'Login,Wer,Matrikel\njlima,José Lima,0042\nbmuller,Ben Müller,0107', NUMBERED],
	[
		'titles, a count and telephone numbers',
		'Networks,,,\nTerm,2027,,\n,,,\nNo.,Who,Mobile,Reg\n1,José Lima,07700900123,0042\n2,Ben Müller,07700900456,0107',
		NUMBERED
	],
	[
		'a Chinese register',
		'2026-2027学年点名册\n序号,学号,学生,性别,班级,手机,1,2\n1,2027010042,李娜,女,网络1班,13800000001,,\n2,2027010107,王小明,男,网络1班,13800000002,,',
		['李娜 2027010042', '王小明 2027010107']
	],
	[
		'two given names and two family names',
		'Nombre,Apellido(s),Correo\nJosé Luis,García Lima,jgarcia@example.org\nAna María,Roy Park,aroy@example.org',
		['José Luis García Lima', 'Ana María Roy Park']
	],
	[
		'a tutor before the names',
		'Dr Rita Best;Cleo Park;9001.0\nDr Al Moore;José Lima;0042\nDr Rita Best;Ben Müller;0107',
		['Cleo Park 9001', ...NUMBERED]
	],
	['one column below a title', '```\nExported: 2027-01-04\nPupil\nJosé Lima\nBen Müller\n```', BOTH],
	['one column below a phrase', 'Weekly report\nPupil\nJosé Lima\nBen Müller', BOTH],
	['a remark about the first learner', 'Cleo Park\tlate\nJosé Lima\t\nBen Müller\t', ['Cleo Park', ...BOTH]],
	['middle initials', 'Given,MI,Family,ID\nJosé,A,Lima,0042\nBen,,Müller,0107', NUMBERED],
	[
		'points, and a remark among them',
		'José Lima,85\nCleo Park,absent\nBen Müller,92',
		['José Lima', 'Cleo Park', 'Ben Müller']
	],
	['a first learner without a number', 'Cleo Park,n/a\nJosé Lima,0042\nBen Müller,0107', ['Cleo Park', ...NUMBERED]],
	['numbers as formulas', 'Nr;Person\n"=""0042""";José Lima\n="0107";Ben Müller', NUMBERED],
	['numbers that a spreadsheet has rounded', 'ID,Who\n2.02701E+11,José Lima\n2.02702E+11,Ben Müller', BOTH],
	['typed numbers', '0042 José Lima\nBen Müller (0107)\nCleo Park', [...NUMBERED, 'Cleo Park']],
	['a learner in two groups', 'José Lima,0042,A\nBen Müller,0107,A\nJosé Lima,0042,B', NUMBERED],
	['a name with a particle', 'Ana de la Cruz\nBen Müller', ['Ana de la Cruz', 'Ben Müller']],
	[
		'a heading that only the order gives away',
		'Nombre Completo\nAna Roy\nBen Kim\nCleo Park\nDan Lee\nEva Cho\nFay Wu',
		['Ana Roy', 'Ben Kim', 'Cleo Park', 'Dan Lee', 'Eva Cho', 'Fay Wu']
	]
])('reads the names and numbers of %s', (_, text, expected) => {
	expect(learners(text)).toEqual(expected);
	expect(learners(rosterText(learnersIn(read(text))), WRITTEN)).toEqual(expected);
});

it("follows the teacher's choices, and the numbers that learners have entered", () => {
	expect(learners('Madonna\nJosé Lima\nBen Müller', { hasHeading: false })).toEqual(['Madonna', ...BOTH]);
	expect(learners('Nombre Completo\nJosé Lima\nBen Müller', { hasHeading: true })).toEqual(BOTH);
	const text = 'Lima,José,90000001,0042\nMüller,Ben,90000002,0107';
	expect(learners(text, { columns: [1, 0], number: 3 })).toEqual(NUMBERED);
	expect(learners(text, { columns: [1, 0] }, ['107'])).toEqual(NUMBERED);
});
