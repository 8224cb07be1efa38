export const about = { name: '简体中文', short: '中文', lessons: '课程' };
