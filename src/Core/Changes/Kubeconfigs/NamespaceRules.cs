using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>
/// The namespaces in which a role can be given. <c>edit</c> starts pods and enters them, so it would be root on the nodes wherever a
/// privileged pod can run.
/// </summary>
internal sealed class NamespaceRules(IClusterRights rights, Cluster cluster)
{
    private const string Field = "namespaces";
    private const int MaxNamespaces = 50;

    /// <summary>The names, sorted and each once.</summary>
    /// <exception cref="InvalidInputException">A name or the role is invalid.</exception>
    public static IReadOnlyList<string> Normalize(KubernetesRole role, IReadOnlyList<string> names)
    {
        if (role is not (KubernetesRole.View or KubernetesRole.Edit))
        {
            throw new InvalidInputException("role", KubeconfigMessages.RoleNotForNamespaces);
        }

        if (names.Count is 0 or > MaxNamespaces)
        {
            throw new InvalidInputException(Field, KubeconfigMessages.NamespacesMissing(MaxNamespaces));
        }

        InvalidInputException.ThrowIfAny([
            .. names
                .Where(n => !PodSecurity.IsNamespace(n ?? ""))
                .Select(n => new FieldError(Field, KubeconfigMessages.NamespaceInvalid(InputText.Shown(n ?? "")))),
        ]);
        return [.. names.Distinct().Order(StringComparer.Ordinal)];
    }

    /// <summary>Returns the namespaces that would have to enforce the level baseline first.</summary>
    /// <exception cref="InvalidInputException">A namespace is missing, or cannot be made safe for the role.</exception>
    /// <exception cref="ConflictException">The cluster does not respond.</exception>
    public async Task<IReadOnlyList<string>> CheckAsync(
        KubernetesRole role,
        IReadOnlyList<string> names,
        CancellationToken cancellationToken
    )
    {
        List<FieldError> errors = [];
        List<string> open = [];
        foreach (var name in names)
        {
            var security = await AskAsync(() => rights.InspectAsync(cluster, name, cancellationToken));
            if (security is null)
            {
                errors.Add(new(Field, KubeconfigMessages.NamespaceUnknown(name)));
            }
            else if (role == KubernetesRole.Edit && WhyUnsafe(name, security) is { } why)
            {
                errors.Add(new(Field, why));
            }
            else if (role == KubernetesRole.Edit && !security.RefusesPrivileged)
            {
                open.Add(name);
            }
        }

        InvalidInputException.ThrowIfAny(errors);
        return open;
    }

    /// <summary>Lets a namespace enforce the level baseline.</summary>
    /// <exception cref="InvalidInputException">The API server still accepts a privileged pod there.</exception>
    public async Task EnforceBaselineAsync(string name, CancellationToken cancellationToken)
    {
        var security = await AskAsync(async () =>
        {
            await rights.EnforceBaselineAsync(cluster, name, cancellationToken);
            return await rights.InspectAsync(cluster, name, cancellationToken);
        });
        if (security?.RefusesPrivileged != true)
        {
            throw new InvalidInputException(Field, KubeconfigMessages.BaselineHasNoEffect(name));
        }
    }

    private static async Task<NamespaceSecurity?> AskAsync(Func<Task<NamespaceSecurity?>> ask)
    {
        try
        {
            return await ask();
        }
        catch (HostException e)
        {
            throw new ConflictException(KubeconfigMessages.NamespacesUnread(e.Reason), e);
        }
    }

    private Message? WhyUnsafe(string name, NamespaceSecurity security)
    {
        if (HardenedSettings.ExemptNamespaces.Contains(name) || security.IsLabeledPrivileged)
        {
            return KubeconfigMessages.NamespaceExempt(name);
        }

        if (!security.RefusesPrivileged && cluster.Spec.Version.Minor < PodSecurity.FirstMinor)
        {
            return KubeconfigMessages.NoPodSecurity(PodSecurity.FirstMinor);
        }

        return security.Objections.Count > 0 ? KubeconfigMessages.NamespaceUnsafe(name, string.Join("; ", security.Objections)) : null;
    }
}
