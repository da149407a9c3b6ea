using System.Text;
using ClusterPanel.Core.Hosts;
using YamlDotNet.Core.Events;

namespace ClusterPanel.Core.Pki;

/// <summary>Kubeconfigs in kubeadm's form: cluster <c>kubernetes</c> and context <c>USER@kubernetes</c>.</summary>
public static class KubeconfigText
{
    /// <summary>kubeadm's name of the cluster.</summary>
    public const string Cluster = "kubernetes";

    private const string CertificateField = "client-certificate-data";
    private const string KeyField = "client-key-data";

    /// <summary>Creates a kubeconfig that contains the user's certificate and key.</summary>
    /// <param name="profile">User and API server.</param>
    /// <param name="authority">Certificate of the cluster's CA in PEM.</param>
    /// <param name="client">Certificate and key of the user.</param>
    public static string Of(KubeconfigProfile profile, string authority, CertificateAndKey client) =>
        Of(profile.User, [(Cluster, profile.Server)], authority, client);

    /// <summary>Creates a kubeconfig for a program that renews its certificate itself, as kubelet does.</summary>
    /// <param name="profile">User and API server.</param>
    /// <param name="authority">Certificate of the cluster's CA in PEM.</param>
    /// <param name="clientFile">The file with certificate and key of the user.</param>
    public static string Of(KubeconfigProfile profile, string authority, string clientFile) =>
        Of(profile.User, [(Cluster, profile.Server)], authority, ("client-certificate", clientFile), ("client-key", clientFile));

    /// <summary>Creates a kubeconfig for a person, with a context for each address of the API. The first is the current one.</summary>
    /// <param name="user">Name of the user in the file.</param>
    /// <param name="servers">The URLs, each with the name of its cluster in the file.</param>
    /// <param name="authority">Certificate of the cluster's CA in PEM.</param>
    /// <param name="client">Certificate and key of the user.</param>
    /// <param name="space">The namespace that kubectl uses by default, or null.</param>
    public static string Of(
        string user,
        IReadOnlyList<(string Name, string Url)> servers,
        string authority,
        CertificateAndKey client,
        string? space = null
    ) => Of(user, servers, authority, (CertificateField, Base64(client.Certificate)), (KeyField, Base64(client.Key)), space);

    private static string Of(
        string user,
        IReadOnlyList<(string Name, string Url)> servers,
        string authority,
        (string Field, string Value) certificate,
        (string Field, string Value) key,
        string? space = null
    )
    {
        var inNamespace = space is null ? "" : $"\n    namespace: {Name(space)}";
        var clusters = servers.Select(s =>
            $"""
                - cluster:
                    certificate-authority-data: {Base64(authority)}
                    server: {s.Url}
                  name: {Name(s.Name)}
                """
        );
        var contexts = servers.Select(s =>
            $"""
                - context:
                    cluster: {Name(s.Name)}{inNamespace}
                    user: {Name(user)}
                  name: {Name($"{user}@{s.Name}")}
                """
        );
        return $"""
            apiVersion: v1
            clusters:
            {string.Join('\n', clusters)}
            contexts:
            {string.Join('\n', contexts)}
            current-context: {Name($"{user}@{servers[0].Name}")}
            kind: Config
            preferences: {"{}"}
            users:
            - name: {Name(user)}
              user:
                {certificate.Field}: {certificate.Value}
                {key.Field}: {key.Value}

            """;
    }

    // kubeadm's own names stay as it writes them. YAML would read a cluster called "no" or "1" as something else.
    private static string Name(string name) =>
        name.StartsWith("kubernetes", StringComparison.Ordinal) || name.StartsWith("system:", StringComparison.Ordinal)
            ? name
            : $"'{name.Replace("'", "''", StringComparison.Ordinal)}'";

    /// <summary>
    /// The client certificate in a kubeconfig as PEM, if <see cref="With(string, CertificateAndKey)"/> can replace it together with its
    /// key. Null if either is missing, in a file of its own, or there more than once.
    /// </summary>
    public static string? ClientCertificate(string kubeconfig) =>
        Data(kubeconfig, KeyField) is null ? null : Data(kubeconfig, CertificateField);

    /// <summary>The decoded value of a base64 field. Null if the field is missing, invalid or not unique.</summary>
    /// <param name="field">Name of the field, which ends with <c>-data</c>.</param>
    public static string? Data(string kubeconfig, string field)
    {
        try
        {
            return Values(kubeconfig, field) is [var value] ? Encoding.ASCII.GetString(Convert.FromBase64String(value.Value)) : null;
        }
        catch (Exception)
        {
            // The text is not base64 or not YAML. For invalid YAML, the library throws exceptions of several types.
            return null;
        }
    }

    /// <summary>Replaces the client certificate and key in a kubeconfig and changes nothing else.</summary>
    /// <param name="kubeconfig">A kubeconfig for which <see cref="ClientCertificate"/> finds a certificate.</param>
    /// <param name="client">The new certificate and key.</param>
    public static string With(string kubeconfig, CertificateAndKey client) =>
        With(With(kubeconfig, CertificateField, client.Certificate), KeyField, client.Key);

    private static string With(string kubeconfig, string field, string pem)
    {
        var (text, end) = (new StringBuilder(), 0);
        foreach (var value in Values(kubeconfig, field))
        {
            text.Append(kubeconfig, end, (int)value.Start.Index - end).Append(Base64(pem));
            end = (int)value.End.Index;
        }

        return text.Append(kubeconfig, end, kubeconfig.Length - end).ToString();
    }

    // The values of a field that are written on one line, as kubeadm does.
    private static List<Scalar> Values(string kubeconfig, string field)
    {
        var values = new List<Scalar>();
        string? name = null;
        foreach (var parsingEvent in HostYaml.Parts(kubeconfig))
        {
            if (name == field && parsingEvent is Scalar { Value.Length: > 0 } value && value.Start.Line == value.End.Line)
            {
                values.Add(value);
            }

            name = parsingEvent is Scalar { IsKey: true } key ? key.Value : null;
        }

        return values;
    }

    private static string Base64(string pem) => Convert.ToBase64String(Encoding.ASCII.GetBytes(pem));
}
