using System.Text.RegularExpressions;

namespace ClusterPanel.Core.Tests.Shell;

/// <summary>
/// The variables that the text of a script uses and assigns, wherever it does so. Names in upper case belong to the environment, and are
/// left out.
/// </summary>
internal sealed partial class ShellVariables
{
    private const string Name = "[a-z][a-z0-9_]*";

    // What the shell also sees between double quotes: an escaped character, "$(", "$((", a quote, and a variable with its error message.
    private const string Anywhere = $$"""\\.|\$\(\(?|"|\$\{?#?(?<used>{{Name}})(:\?[^}]*)?""";

    // "name=" unless it is the value of an option, such as awk's -v, "for name", and "read -r name…".
    private const string Assignment =
        $@"(?<![^\s;(])(?<!\s-\S+ )(?<assigned>{Name})=|\bfor (?<assigned>{Name})|\bread -r( (_|(?<assigned>{Name})))+";

    public ShellVariables(string script)
    {
        var code = Trap().Replace(WithoutDocuments(script), "$1");
        // The quotes and parentheses that are open, each as the tokens that count inside it.
        var open = new Stack<Regex>([InCode()]);
        for (var token = InCode().Match(code); token.Success; token = open.Peek().Match(code, token.Index + token.Length))
        {
            Used.UnionWith(token.Groups["used"].Captures.Select(c => c.Value));
            Assigned.UnionWith(token.Groups["assigned"].Captures.Select(c => c.Value));
            Follow(token.Value, open);
        }

        if (open.Count > 1)
        {
            throw new FormatException($"A quote or parenthesis seems to stay open in:\n{script}");
        }
    }

    public HashSet<string> Used { get; } = [];

    public HashSet<string> Assigned { get; } = [];

    /// <summary>Turns here-documents into texts in double quotes, and drops those that the shell does not expand.</summary>
    public static string WithoutDocuments(string script) =>
        Document()
            .Replace(script, m =>
                m.Groups["rest"].Value + (m.Groups["quote"].Length > 0 ? "" : $"\"{m.Groups["text"].Value.Replace('"', ' ')}\"")
            );

    private static void Follow(string token, Stack<Regex> open)
    {
        switch (token)
        {
            case "\"" when open.Peek() == InQuotes():
            // A pattern of "case" closes a parenthesis that nothing has opened.
            case ")" when open.Count > 1:
                open.Pop();
                break;
            case "\"":
                open.Push(InQuotes());
                break;
            case "$((":
                open.Push(InArithmetic());
                open.Push(InArithmetic());
                break;
            case "$(":
                open.Push(InCode());
                break;
            case "(":
                open.Push(open.Peek());
                break;
        }
    }

    // Comments and texts in single quotes are one token each, so nothing in them counts.
    [GeneratedRegex($@"{Anywhere}|[()]|'[^']*'|(?<!\S)#.*|{Assignment}", RegexOptions.ExplicitCapture)]
    private static partial Regex InCode();

    [GeneratedRegex(Anywhere, RegexOptions.ExplicitCapture)]
    private static partial Regex InQuotes();

    [GeneratedRegex($@"{Anywhere}|[()]|\b(?<used>{Name})", RegexOptions.ExplicitCapture)]
    private static partial Regex InArithmetic();

    [GeneratedRegex(@"<<(?<quote>'?)(?<end>[A-Z_]+)'?(?<rest>.*\n)(?<text>(.*\n)*?)\k<end>$", RegexOptions.Multiline)]
    private static partial Regex Document();

    [GeneratedRegex(@"\btrap '([^']*)'")]
    private static partial Regex Trap();
}
