using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace ClusterPanel.Core.Kubeadm;

/// <summary>Reads values as Kubernetes does, by YAML 1.1: <c>Yes</c> is true, and <c>010</c> is 8.</summary>
internal static partial class ConfigurationScalar
{
    private const string Tags = "tag:yaml.org,2002:";

    public static ConfigurationNode Read(Scalar scalar)
    {
        var tag = scalar.Tag.IsEmpty ? null : scalar.Tag.Value;
        var text = tag == Tags + "binary" ? Encoding.UTF8.GetString(Convert.FromBase64String(scalar.Value)) : scalar.Value;
        var isPlain = tag is null
            ? scalar.Style == ScalarStyle.Plain
            : tag is Tags + "bool" or Tags + "int" or Tags + "float" or Tags + "null";
        return isPlain ? ConfigurationNode.Literal(Resolve(text) ?? text, text) : ConfigurationNode.Of(text, $"\"{text}\"");
    }

    /// <summary>True for a number, <c>true</c> or <c>false</c> in the usual spelling.</summary>
    public static bool IsLiteral(string text) => LiteralPattern().IsMatch(text);

    private static string? Resolve(string text) =>
        text switch
        {
            "y" or "Y" or "yes" or "Yes" or "YES" or "on" or "On" or "ON" or "True" or "TRUE" => "true",
            "n" or "N" or "no" or "No" or "NO" or "off" or "Off" or "OFF" or "False" or "FALSE" => "false",
            ['+' or '-' or '.' or (>= '0' and <= '9'), ..] when !IsLiteral(text) => Number(text.Replace("_", "", StringComparison.Ordinal)),
            _ => null,
        };

    private static string? Number(string text)
    {
        if (OtherBasePattern().Match(text) is { Success: true } match)
        {
            var digits = match.Groups.Values.Last(g => g.Success);
            var whole = Convert.ToInt64(digits.Value, int.Parse(digits.Name["base".Length..], CultureInfo.InvariantCulture));
            return (text[0] == '-' ? -whole : whole).ToString(CultureInfo.InvariantCulture);
        }

        return decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number)
            ? number.ToString(CultureInfo.InvariantCulture)
            : null;
    }

    [GeneratedRegex(@"^(?:true|false|-?(?:0|[1-9][0-9]{0,18})(?:\.[0-9]{1,28})?)\z", RegexOptions.CultureInvariant)]
    private static partial Regex LiteralPattern();

    [GeneratedRegex(
        @"^[-+]?0(?:[xX](?<base16>[0-9a-fA-F]{1,15})|[oO]?(?<base8>[0-7]{1,21})|[bB](?<base2>[01]{1,63}))\z",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex OtherBasePattern();
}
