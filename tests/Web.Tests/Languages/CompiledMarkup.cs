using System.Reflection;
using System.Text;
using System.Text.RegularExpressions;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;

namespace ClusterPanel.Web.Tests.Languages;

/// <summary>Finds the constant texts of <c>.razor</c> files in their IL, where the compiler has already told markup from code.</summary>
internal static partial class CompiledMarkup
{
    private const BindingFlags Own =
        BindingFlags.DeclaredOnly | BindingFlags.Instance | BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic;

    private static readonly string[] Labels = "aria-label alt title AriaLabel Action Hint Label Lead Noun Text Title".Split(' ');

    public static IEnumerable<(Type Component, string Text)> Texts(Assembly assembly) =>
        from type in assembly.GetTypes()
        where type.Namespace?.Contains(".Components", StringComparison.Ordinal) == true
        from method in type.GetMethods(Own)
        from call in CallWithConstant().Matches(Encoding.Latin1.GetString(method.GetMethodBody()?.GetILAsByteArray() ?? []))
        from text in Texts(method, call)
        select (type, text.Trim());

    private static IEnumerable<string> Texts(MethodInfo caller, Match call)
    {
        string[] constants = [.. call.Groups[1].Captures.Select(c => caller.Module.ResolveString(Token(c)))];
        var called = caller.Module.ResolveMethod(
            Token(call.Groups[2]),
            caller.DeclaringType!.GetGenericArguments(),
            caller.GetGenericArguments()
        );
        return (called?.Name, constants) switch
        {
            ("AddContent" or "AddMarkupContent", [var html]) => Texts(new HtmlParser().ParseDocument(html)),
            ("AddAttribute" or "AddComponentParameter", [var name, var value]) when IsLabel(name, value) => [value],
            _ => [],
        };
    }

    private static IEnumerable<string> Texts(IDocument html) =>
        html.Descendants<IText>()
            .Where(t => t.ParentElement?.Closest("code, pre, .mono") is null)
            .Select(t => t.Data)
            .Concat(html.All.SelectMany(e => e.Attributes).Where(a => IsLabel(a.Name, a.Value)).Select(a => a.Value));

    // Other placeholders are examples, such as a URL.
    private static bool IsLabel(string name, string value) =>
        Labels.Contains(name) || (name is "placeholder" or "Placeholder" && value is [>= 'A' and <= 'Z', ..]);

    private static int Token(Capture bytes) => BitConverter.ToInt32(Encoding.Latin1.GetBytes(bytes.Value));

    // ldstr, once or more, then callvirt. The last byte of a token names its table.
    [GeneratedRegex(@"(?:\x72(...\x70))+\x6F(...\x0A)", RegexOptions.Singleline)]
    private static partial Regex CallWithConstant();
}
