/** The parts from which the findings' sentences are made. */

/** Name is a daemon's or command's own name, or a description such as "the DataNode in dn.log". */
export interface Name {
  readonly text: string;
  readonly hasArticle: boolean;
}

export const ownName = (text: string): Name => ({ text, hasArticle: false });
export const described = (text: string): Name => ({ text, hasArticle: true });

/** Only an article is capitalized. A daemon's name never is. */
export const nameText = ({ text, hasArticle }: Name, beginsSentence = false): string =>
  hasArticle ? `${beginsSentence ? 'The' : 'the'} ${text}` : text;

export const distinctNames = (names: readonly Name[]): readonly Name[] => [
  ...new Map(names.map((name) => [name.text, name])).values(),
];

/** `a, b and c` */
export const listText = (items: Iterable<string>): string => new Intl.ListFormat('en-GB').format(items);

export const namesText = (names: readonly Name[], beginsSentence = false): string =>
  listText(names.map((name, index) => nameText(name, beginsSentence && index === 0)));
