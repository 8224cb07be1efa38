import type { HomeworkTexts } from '../../en/class/homework.ts';

export const homeworkTexts: HomeworkTexts = {
	title: '作业',
	lead: '作业一人一套参数，收上来后由本页自动批改。课堂练习只记进度，不计分。',
	planned: '教案配套作业',
	fromPlan: '布置配套作业',
	own: '自选课程',
	name: '作业标题',
	numbered: (n) => `第 ${n} 次作业`,
	due: '截止时间',
	wasDue: (date) => `已于 ${date} 截止。`,
	past: '截止时间已过，此后提交的作业都会记为迟交。',
	needsLessons: '至少选择一课。',
	overlap: (names) =>
		`${names.map((name) => `“${name}”`).join('')}学员可能已经做过。布置成作业后，要在新机器上从第 1 步重做；原有进度不计分，提交后表格以作业为准。`,
	sameTitle: '这个标题已经用过，会算作同一份作业，之前交的文件照常计分。要布置新作业，需要换个标题。',
	set: '布置作业',
	save: '保存修改',
	cancel: '取消',
	change: '修改',
	next: '布置下一次作业',
	replaces: (title) => `学员同一时间只能做一份作业，新作业会替换“${title}”。原作业的成绩保留，补交的文件也仍可导入。`,
	unsent: (names) =>
		`${names.join('、')} 还有做完的步骤没提交。结束或更换作业之前，提醒学员点击“提交作业”，否则这些步骤只能用文件补交。`,
	end: '结束作业',
	ending: {
		title: '结束这次作业？',
		text: '结束后，学员不能再向教师机直接提交。成绩会保留，已发出的链接仍然有效。',
		yes: '结束',
		no: '取消'
	},
	site: '已发布的 Swarmlab 网站地址',
	notFromHome:
		'下面的链接指向本机或局域网，学员回家后打不开。需要填一个包含这些课程的公网地址；还没有网站的话，可以用“swarmlab site”生成后发布。',
	badSite: '网址格式不对。可以从浏览器地址栏复制，例如 https://example.org/swarmlab/。',
	localSite: '这也是内网地址。学员在家连不上内网的话，仍然打不开。',
	checkSite: '发出前先自己打开一次链接，确认该网站有这些课程。',
	send: '把链接发给学员，作业修改后要重发。收到作业文件后，拖到本页即可批改。',
	inRoom: '课堂上的学员会收到作业，每做完一课就会自动提交。',
	link: '作业链接',
	language: (name) => `链接打开后的语言：${name}。`,
	marksFor: '查看哪次作业',
	none: '只看课堂进度'
};
