namespace ClusterPanel.Core.Hosts;

/// <summary>Quotes text for POSIX shells.</summary>
public static class ShellText
{
    /// <summary>
    /// A command that removes the owner's proxy from the environment. It leads to the internet, and not to the cluster. kubeadm would also
    /// write it to the manifests of the control plane.
    /// </summary>
    public const string WithoutProxy = "unset http_proxy https_proxy all_proxy HTTP_PROXY HTTPS_PROXY ALL_PROXY";

    /// <summary>Lets a script find the <see cref="HostTools"/>. The host's own programs come first.</summary>
    public const string WithTools = "export PATH=\"$PATH:/usr/local/lib/clusterpanel-tools/bin\"";

    /// <summary>The text as one word of a shell script, in single quotes if necessary.</summary>
    public static string Quote(string text) =>
        text.Length > 0 && text.All(c => char.IsAsciiLetterOrDigit(c) || "-_./:@%+=,".Contains(c))
            ? text
            : "'" + text.Replace("'", "'\\''") + "'";
}
