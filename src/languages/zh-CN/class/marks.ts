import type { MarkTexts } from '../../en/class/marks.ts';

export const markTexts: MarkTexts = {
	verdict: '核验结果',
	points: '得分',
	outOf: (points, of) => `${points ?? '?'}/${of}`,
	statuses: { graded: '已评分', missing: '未交', look: '待复核' },
	onlyOnRoster: '在名单上，但没有加入课堂，也没有交作业。',
	verdicts: {
		verified: '已核验',
		partly: '部分核验',
		mismatch: '与重放不符',
		ungraded: '尚未评分',
		absent: '未提交',
		unverified: '未核验',
		forged: '伪造',
		damaged: '已损坏',
		copied: '抄袭'
	},
	findings: {
		cut: '文件不完整或已损坏，需要学员重交。',
		missing: '提交的内容里没有可识别的进度文件，需要学员重交。',
		otherName: (sender, name) => `“${sender}”交的文件署名为“${name}”，需要核实是否为同一人。署名不一致不影响得分。`,
		namesake: (name) => `与表中另一名学员（${name}）的姓名或学号相同。如果是同一人，可以在班级页面合并。`,
		typedName: (name) => `学员填写的姓名是“${name}”，学号与名单一致。`,
		numberOnly: (name) => `有人用这个学号填写了姓名“${name}”，需要核实是否为同一人。`,
		otherNumber: (number) => `学员填写的学号是 ${number}，与名单上的不同，需要核实是否为同一人。`,
		listedTwice: '名单上有同名学员，而这名学员没有填写其中任何一人的学号，需要核实是哪一位。',
		overlap: (title, name) =>
			`与另一名学员（${name}）的文件署名相同，“${title}”的按键记录也部分雷同。可能是同一人、共用电脑时弄混，也可能是抄袭。核实之前，双方都照常计分。`,
		edited: '校验码不符，文件保存后被改动过。',
		plain: '缺少操作记录，无法自动批改。普通的进度文件和进度码都不含操作记录，要交作业文件。',
		absent: '还没有收到这名学员的本次作业。',
		pending: '这份作业正在批改。',
		lost: (path) => `作业已提交，但 ${path} 丢失或损坏。把它放回班级文件所在的目录，再刷新页面或重新批改。`,
		late: '迟交：文件保存时已过截止时间（以学员电脑的时间为准）。',
		receivedLate: (time) => `迟交：教师机在 ${time} 收到作业，已过截止时间（以教师机的时间为准）。`,
		assignment: (title) => `交的是“${title}”，不是本次作业。`,
		sender: (sender, name) => `“${sender}”提交的是“${name}”的文件。`,
		owner: (title, name) => `“${title}”的操作记录出自“${name}”。`,
		seed: (title) => `“${title}”的操作记录与文件署名或本次作业不符，和班里其他人也对不上。建议向学员核实来源。`,
		twin: (title, name) => `“${title}”的按键间隔与“${name}”的雷同，连毫秒数都一致，其中一份是复制的。`,
		lent: (title, name) => `“${name}”复制并提交了这名学员在“${title}”中的操作记录。`,
		unreadable: (title) => `“${title}”的操作记录无法读取，需要学员重交。`,
		inputs: (title) => `“${title}”的操作记录异常：机器还没启动就有了操作。`,
		machines: (title) =>
			`“${title}”的初始环境（机器、文件、镜像或历史操作）与课程不符。可能是记录造假，也可能是课程后来改过。已按课程的标准环境批改。`,
		missed: (title, steps) =>
			`“${title}”有 ${steps} 步标为已完成，但回放时没有达到目标。可能是记录造假，也可能是课程或 Swarmlab 后来改过。这些步骤不计分。`,
		unrecorded: (title, steps) => `“${title}”有 ${steps} 步标为已完成，但缺少操作记录，不计分。`,
		edition: (title) =>
			`“${title}”在学员做完后改过，本站没有当时的版本，只有按现行版本核验通过的步骤才计分。可以用学员当时的版本批改，也可以手动给分。`,
		simulation: (title) =>
			`学员做完“${title}”后，Swarmlab 的模拟器有过更新，操作记录无法完整回放，只有核验通过的步骤才计分。可以用学员当时的 Swarmlab 版本批改，也可以手动给分。`,
		long: (title, days) =>
			`“${title}”的操作记录长达 ${days} 天，超出了自动批改的上限。可以手动给分，也可以用“swarmlab grade --seconds”取消上限。`,
		busy: (title) =>
			`“${title}”的回放计算量过大（超过任一内置课程连续运行一个周末），批改已中止。可以手动给分，也可以用“swarmlab grade --seconds”取消上限。`,
		slow: (title) => `批改“${title}”超过了 --seconds 设定的时间。延长时间或去掉这个选项，再批改一次。`,
		stopped: (title) => `批改中途停止，“${title}”还没批完，需要重新批改。`,
		offline: (title) => `无法加载“${title}”的旧版本。检查网络后再批改一次。`,
		failed: (title, message) =>
			`自动批改“${title}”时程序出错，与学员无关。可以重新批改，也可以手动给分。（${message}）`,
		file: (source, time) => [source, time && `保存于 ${time}`].filter(Boolean).join('，'),
		otherFile: (title, file) => `“${title}”以另一份文件为准（${file}）。`,
		unconfirmedFile: (title, file, verdict) =>
			`另一份文件里，“${title}”标记完成的步骤更多（${file}），但核验结果是“${verdict}”。这一课仍按通过核验的最高分计。`,
		earlierUpload: (title) => `“${title}”沿用之前一次提交的得分。`,
		fewerPoints: (title, points, file, more, other) =>
			`“${title}”现在计 ${points} 分（${file}），但另一份文件${more === undefined ? '还没批改完，得分可能更高' : `能得 ${more} 分`}（${other}）。如不手动改分，以当前分数为准。`,
		fewerSteps: (title, steps, file, more, other) =>
			`“${title}”现在按完成 ${steps} 步计（${file}），但另一份文件完成了 ${more} 步（${other}）。`,
		loaded: (names) => `部分进度来自其他学员：${names.join('、')}。`,
		loadedEdited: '部分进度来自被改动过的文件。'
	},
	losses: {
		assisted: (title, steps, points) => `“${title}”扣 ${points} 分：有 ${steps} 步看过答案。`,
		unconfirmed: (title, steps, points) => `“${title}”扣 ${points} 分：有 ${steps} 步未通过核验。`,
		skipped: (title, steps, points) => `“${title}”扣 ${points} 分：有 ${steps} 步被跳过。`,
		undone: (title, steps, points) => `“${title}”扣 ${points} 分：有 ${steps} 步没有完成。`
	},
	beingGraded: '正在批改',
	steps: (done, of, assisted) => `核验通过 ${done}/${of} 步${assisted > 0 ? `，其中 ${assisted} 步看过答案` : ''}`,
	total: (points, of) => `${points} 分（满分 ${of}）`,
	allConfirmed: '已完成的步骤全部核验通过。',
	source: (file, time) => `${file}，保存时间：${time}`,
	replaying: (done, of) => `正在自动批改：${done}/${of} 份操作记录`,
	ready: '批改完成。',
	stop: '停止批改',
	again: '继续批改',
	ungraded: (n) => `还有 ${n} 人尚未评分。`,
	byFiles: '作业内容和截止时间是按多数学员的文件识别的，注意核对。',
	gradeOther: (title) => `改为批改“${title}”`,
	missing: (names) => `本站没有 ${names.join('、')}，这部分未计入成绩。`,
	watch: {
		one: '回放',
		other: (n) => `回放另一份文件${n > 0 ? `的第 ${n} 次尝试` : ''}`,
		nth: (n) => `回放第 ${n} 次尝试`,
		title: (name) => `“${name}”做到了这里。`,
		text: '点击浏览器的“后退”可返回班级页面。',
		play: '从头播放',
		failed: '回放打不开。如果网络正常，可以到浏览器控制台查看原因。'
	},
	question: '有疑问待确认',
	decided: '已人工处理',
	edit: {
		title: '复核或改分',
		note: '备注（选填）',
		save: '保存成绩',
		reset: '恢复自动批改结果',
		sameAs: '与哪名学员是同一人',
		choose: '选择学员',
		merge: '合并记录',
		mergeLead: '合并后，每一课以通过核验且得分最高的那份文件为准。',
		alsoCounted: (text) => `同时计入：${text}`,
		notCounted: (text) => `未计入：${text}`,
		split: '拆分为另一名学员',
		remove: '从表格中移除',
		removed: '已从表格中移除。',
		restore: '恢复'
	},
	changes: {
		verdict: (text) => `核验结果已修改，原为“${text}”。`,
		points: (before) => `得分已修改，原为 ${before} 分。`,
		ownPoints: '自动批改未完成，由教师手动给分。',
		confirmed: '成绩已复核。',
		newFile: '复核之后，计分的文件有变，需要重新复核。',
		merged: '记录已手动合并。',
		split: '记录已手动拆分。'
	},
	csv: {
		id: '平台 ID',
		number: '学号',
		changes: '教师的修改',
		findings: '说明',
		saved: '保存时间',
		late: '是否迟交',
		outOf: '满分',
		pointsIn: (title) => `得分：${title}`
	}
};
