using System.Reflection;
using Microsoft.AspNetCore.Components;

namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>All pages of a signed-in user, so that tests cannot miss a new one.</summary>
internal static class PageRoutes
{
    public static List<(string Route, string Path)> Of(Guid cluster, Guid host, Guid deployment, Guid backup) =>
        [
            .. from route in typeof(Web.Components.App).Assembly.GetTypes().SelectMany(t => t.GetCustomAttributes<RouteAttribute>())
            where route.Template is not ("/login" or "/login/code" or "/setup")
            let id = route.Template.Split('/')[1] switch
            {
                "hosts" => host,
                "deployments" => deployment,
                _ => cluster,
            }
            select (
                route.Template,
                route
                    .Template.Replace("{Id:guid}", $"{id}", StringComparison.Ordinal)
                    .Replace("{HostId:guid}", $"{host}", StringComparison.Ordinal)
                    .Replace("{BackupId:guid}", $"{backup}", StringComparison.Ordinal)
            ),
        ];
}
