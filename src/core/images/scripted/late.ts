import { Late } from '../../sim/late.ts';
import type * as Code from './scripted-programs.ts';

export const scriptedCode = new Late<typeof Code>("the lesson's images");
