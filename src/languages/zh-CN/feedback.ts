import type { FeedbackTexts } from '../en/feedback.ts';

export const feedback: FeedbackTexts = {
	intro: (repository) =>
		`接下来会在 GitHub 的 ${repository} 仓库里新建一个 issue，需要有 GitHub 账号。下面的信息会自动填好，提交前还可以修改。`,
	details: '随问题提交的信息',
	recording:
		'附上录制文件，作者就能重放你的操作。文件里有你的命令和文件，Swarmlab 能认出的密码会换成占位符。能看到这个 issue 的人都可以下载。',
	save: '保存用作附件的录制',
	saving: '正在查找你的密码…',
	saved: (file) => `已保存 ${file}，请把它添加为 issue 的附件。`,
	notSaved: '录制没有保存成功。',
	open: '前往 GitHub',
	close: '关闭',
	issue: {
		title: (step) => `${step} 有问题`,
		question: '遇到了什么问题？你原本期望的结果是什么？',
		step: (title, address) => `步骤：${title} (${address})`,
		version: (version, language, era, seed) => `版本：Swarmlab ${version}，${language}，Docker ${era}，种子 ${seed}`,
		said: '页面提示：'
	}
};
