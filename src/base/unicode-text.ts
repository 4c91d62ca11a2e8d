/** The display width and the wrapping of text that may have colours. */
import libraries from './text-libraries.cjs';

// TypeScript does not infer the type of `module.exports`.
export const { unicodeWidth, wrapText } = libraries as unknown as {
  unicodeWidth(text: string): number;
  wrapText(text: string, columns: number): string;
};
