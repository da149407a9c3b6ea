using System.Reflection;
using ClusterPanel.Web.Api.Contracts;
using ClusterPanel.Web.Hubs;
using ClusterPanel.Web.Tests.Hosting;
using Microsoft.AspNetCore.Mvc.ApiExplorer;
using Microsoft.Extensions.DependencyInjection;

namespace ClusterPanel.Web.Tests.Architecture;

public sealed class ApiTypeTests
{
    [Fact]
    public async Task Api_Contracts_HoldNoCoreType()
    {
        var reached = await ContractTypesAsync();

        Assert.Contains(typeof(CredentialKind), reached);
        Assert.Contains(typeof(StepFailure), reached);
        // Databases contain the names of this one, so they never change.
        Assert.True(reached.Remove(typeof(Core.Engine.DeploymentKind)));
        Assert.Empty(reached.Where(t => t.Assembly == typeof(Core.Clusters.Cluster).Assembly).Select(t => t.FullName));
    }

    // The OpenAPI document names a schema after its type, without namespace or outer type. Of two types with one name, it describes one.
    [Fact]
    public async Task Api_Contracts_HaveUniqueNames()
    {
        var sharing = (await ContractTypesAsync())
            .Where(t => t.Assembly == typeof(CredentialKind).Assembly)
            .Select(t => t.IsGenericType ? t.GetGenericTypeDefinition() : t)
            .Distinct()
            .GroupBy(t => t.Name)
            .Where(g => g.Count() > 1)
            .Select(g => string.Join(", ", g));

        Assert.Empty(sharing);
    }

    private static async Task<HashSet<Type>> ContractTypesAsync()
    {
        await using var host = new PanelHost();
        // The descriptions from which the OpenAPI document is generated. Services are not among the parameters.
        var routes = host
            .Services.GetRequiredService<IApiDescriptionGroupCollectionProvider>()
            .ApiDescriptionGroups.Items.SelectMany(g => g.Items)
            .Where(r => r.RelativePath?.StartsWith("api/", StringComparison.Ordinal) == true)
            .ToList();

        return Reachable([
            .. routes.SelectMany(r => r.ParameterDescriptions).Select(p => p.Type),
            .. routes.SelectMany(r => r.SupportedResponseTypes).Select(t => t.Type).OfType<Type>(),
            typeof(DeploymentNews),
        ]);
    }

    // These types, and all types that their JSON contains.
    private static HashSet<Type> Reachable(IEnumerable<Type> types)
    {
        var reached = new HashSet<Type>();
        var open = new Stack<Type>(types);
        while (open.TryPop(out var type))
        {
            if (!reached.Add(type))
            {
                continue;
            }

            IEnumerable<Type> parts = type.IsArray ? [type.GetElementType()!] : type.GetGenericArguments();
            if (type.Namespace?.StartsWith("ClusterPanel.", StringComparison.Ordinal) == true)
            {
                parts = parts.Concat(type.GetProperties(BindingFlags.Public | BindingFlags.Instance).Select(p => p.PropertyType));
            }

            foreach (var part in parts)
            {
                open.Push(part);
            }
        }

        return reached;
    }
}
