using System.Text.RegularExpressions;
using ClusterPanel.Core;
using ClusterPanel.Core.Clusters;
using YamlDotNet.RepresentationModel;

namespace ClusterPanel.Web.Commands;

/// <summary>A kubeadm configuration with the part of Go's templates that <c>sealos config -t kubeadm</c> uses.</summary>
internal static partial class SealosTemplate
{
    private const string Flag = "--kubeadm-config";

    // The panel has settings for these, and would ignore them in the configuration. In Sealos, the file wins over the flags.
    private static readonly Dictionary<string, string[]> Settings = new()
    {
        ["podSubnet"] = ["networking", "podSubnet"],
        ["serviceSubnet"] = ["networking", "serviceSubnet"],
        ["dnsDomain"] = ["networking", "dnsDomain"],
        ["kubeProxyMode"] = ["mode"],
    };

    /// <summary>Fills the template with the fields of a cluster file, and adds it to them.</summary>
    public static void AddTo(Dictionary<string, object?> spec, string template, string[] masters, string network)
    {
        var usual = new ClusterSettings();
        var text = Render(
            template,
            new()
            {
                ["Masters"] = masters,
                ["Master0"] = [masters[0]],
                ["CertSANS"] = spec.GetValueOrDefault("extraSans") as string[] ?? [],
                ["VIP"] = Field("virtualIp", usual.VirtualIp),
                ["Version"] = Field("version", ""),
                ["ApiServer"] = Field("apiServerName", usual.ApiServerName),
                ["PodCIDR"] = Field("podSubnet", usual.PodSubnet),
                ["SvcCIDR"] = Field("serviceSubnet", usual.ServiceSubnet),
                ["Network"] = [network],
                // The panel converts between kubeadm's APIs, and takes the other three from the package and the hosts.
                ["KubeadmApi"] = ["kubeadm.k8s.io/v1beta2"],
                ["Repo"] = [],
                ["CriSocket"] = [],
                ["CgroupDriver"] = [],
            }
        );
        spec["kubeadmConfiguration"] = text;
        try
        {
            var documents = YamlInput.Read(text);
            foreach (var (field, path) in Settings)
            {
                spec[field] = documents.Select(d => Find(d, path)).FirstOrDefault(v => v is { Length: > 0 })
                    ?? spec.GetValueOrDefault(field);
            }
        }
        catch (YamlInputException e)
        {
            throw new CommandException($"{Flag}: Line {e.Line}, after the placeholders are filled: {e.Message}");
        }

        string[] Field(string name, string fallback) => [spec.GetValueOrDefault(name) as string ?? fallback];
    }

    private static string Render(string template, Dictionary<string, string[]> values)
    {
        var text = Block()
            .Replace(Trimmed().Replace(template, "$1$2"), block =>
            {
                var (items, body) = (Value(block.Groups["name"].Value), block.Groups["body"].Value);
                var holds = block.Groups["other"].Success ? items.SequenceEqual([block.Groups["other"].Value]) : items.Length > 0;
                return block.Groups["range"].Success
                        ? string.Concat(items.Select(item => body.Replace("{{.}}", item, StringComparison.Ordinal)))
                    : holds ? body
                    : block.Groups["else"].Value;
            });
        return Placeholder().Replace(text, m => string.Join(',', Value(m.Groups[1].Value)));

        string[] Value(string name) =>
            (name is ['.', .. var key] ? values.GetValueOrDefault(key) : null)
            ?? throw new CommandException(
                $"{Flag}: {{{{{InputText.Shown(name)}}}}} is not supported. "
                    + $"Use range, if and if eq without nesting, and: .{string.Join(" .", values.Keys)}"
            );
    }

    private static string? Find(YamlNode? node, string[] path) =>
        path is [var key, .. var rest]
            ? (node is YamlMappingNode map && map.Children.TryGetValue(key, out var child) ? Find(child, rest) : null)
            : (node as YamlScalarNode)?.Value;

    // A minus removes the white space on its side.
    [GeneratedRegex(@"\s*(?<1>\{\{)-\s+|(?<1>\{\{)\s*|\s+-(?<2>\}\})\s*| *(?<2>\}\})")]
    private static partial Regex Trimmed();

    [GeneratedRegex(
        """\{\{(?:(?<range>range)|if(?: +eq)?) +(?<name>\.\w+)(?: +"(?<other>[^"]*)")?\}\}"""
            + @"(?<body>.*?)(?:\{\{else\}\}(?<else>.*?))?\{\{end\}\}",
        RegexOptions.Singleline
    )]
    private static partial Regex Block();

    [GeneratedRegex(@"\{\{(.*?)\}\}")]
    private static partial Regex Placeholder();
}
