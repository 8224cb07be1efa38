import type { ready as english } from '../../en/class/ready.ts';

export const ready: typeof english = {
	title: '选用现成教案',
	back: '返回',
	adopt: '使用此教案',
	print: '打印',
	objectives: '教学目标',
	before: '课前准备',
	prepare: '把班级链接发给学员，用浏览器打开即可，无需安装软件。',
	prepareLive: '点击“使用此教案”，课程会同步给已加入课堂的学员。',
	estimates: '上课时打开投影窗口，即可按教案顺序放映。用时和易错点均为预估；课时不够，可把挑战题留到课后。',
	links: '在线教案：',
	timetable: '教学过程',
	day: (number) => `第 ${number} 天`,
	start: '时间',
	activity: '教学内容',
	figures: '投影演示',
	optional: '（时间充裕时选用）',
	polls: (count) => `${count} 次投票`,
	discuss: '课堂讨论',
	stuck: '难点与易错点',
	homework: '课后作业（可在“作业”中一键布置）：',
	replace: {
		title: '要替换已选的课程吗？',
		text: '已选课程将换成本教案的课程，已发出的链接仍然有效。',
		assignment: '已选课程已布置为作业。替换后作业内容会变，需要重新发链接。',
		yes: '替换课程',
		no: '取消'
	}
};
