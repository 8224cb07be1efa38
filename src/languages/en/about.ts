export const about = { name: 'English', short: 'EN', lessons: 'Lessons' };
