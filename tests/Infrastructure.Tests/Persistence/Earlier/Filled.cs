using System.Collections;
using System.Text.Json;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Notifications;
using ClusterPanel.Infrastructure.Persistence.Rows;

namespace ClusterPanel.Infrastructure.Tests.Persistence;

/// <summary>Objects with a value in every property, because an empty one would hide its loss.</summary>
internal static class Filled
{
    /// <summary>The ID of everything, so that all foreign keys hold.</summary>
    public static readonly Guid Id = new("00000000-0000-4000-8000-000000000001");

    private static readonly object[] Values =
    [
        Id,
        true,
        (byte)7,
        7,
        7U,
        7L,
        0.5,
        Sample.Noon,
        CredentialScope.Parse("192.0.2.0/24"),
        TimeSpan.FromMinutes(7),
        new KubernetesVersion(1, 34, 3),
        JsonSerializer.SerializeToElement("arguments"),
        BackupTarget.Disk.Place,
    ];

    public static object Create(Type type, string name = "")
    {
        type = Nullable.GetUnderlyingType(type) ?? type;
        return Values.FirstOrDefault(type.IsInstanceOfType)
            ?? type switch
            {
                _ when type == typeof(string) => name.EndsWith("Id", StringComparison.Ordinal) ? $"{Id}" : name.ToLowerInvariant(),
                _ when type == typeof(PlanRow) => new PlanRow
                {
                    DeploymentId = Id,
                    Json = (Create<Plan>() with { Format = Plan.CurrentFormat }).ToJson(),
                },
                _ when type == typeof(AlarmRow) => new AlarmRow
                {
                    ClusterId = Id,
                    State = EarlierDatabase.Json(Create<AlarmState>()),
                    MutedUntil = Sample.Noon,
                },
                { IsEnum: true } => Enum.GetValues(type).Cast<object>().Take(2).Last(),
                { IsArray: true } => CreateArray(type.GetElementType()!, name),
                { GenericTypeArguments: [var item] } when type.IsInterface => CreateArray(item, name),
                { GenericTypeArguments: [var key, var value] } when type.IsInterface => CreateDictionary(key, value),
                _ => CreateObject(type),
            };
    }

    private static T Create<T>() => (T)Create(typeof(T));

    private static Array CreateArray(Type item, string name)
    {
        var array = Array.CreateInstance(item, 1);
        array.SetValue(Create(item, name), 0);
        return array;
    }

    private static IDictionary CreateDictionary(Type key, Type value)
    {
        var dictionary = (IDictionary)Activator.CreateInstance(typeof(Dictionary<,>).MakeGenericType(key, value))!;
        dictionary.Add(Create(key, "key"), Create(value, "value"));
        return dictionary;
    }

    private static object CreateObject(Type type)
    {
        var constructor = type.GetConstructors().MinBy(c => c.GetParameters().Length)
            ?? throw new NotSupportedException($"Add a {type} to {nameof(Values)}.");
        var created = constructor.Invoke([.. constructor.GetParameters().Select(p => Create(p.ParameterType, p.Name!))]);
        foreach (var property in type.GetProperties().Where(p => p.CanWrite))
        {
            property.SetValue(created, Create(property.PropertyType, property.Name));
        }

        return created;
    }
}
